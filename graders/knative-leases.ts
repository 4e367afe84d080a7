import {
  type GraderContext,
  type Verdict,
  addressNamed,
  answerIs,
  unobservable,
  defineGrader,
  fail,
  isHolder,
  judgeAnswer,
  leaseHolders,
  number,
  pass,
  podNamed,
} from '../src/grading/index.ts'
import { NAMESPACE } from './knative/elections.ts'
import { noLeaseMoves } from './knative/no-lease-moves.ts'
import { oldPatch } from './knative/old-patch.ts'

const REVISION = 'controller.knative.dev.serving.pkg.reconciler.revision.reconciler.00-of-01'
const AUTOSCALER = 'autoscaler-bucket-00-of-01'

export const grader = defineGrader({
  lab: 'knative-leases',
  tasks: {
    'revision-holder': revisionHolder,
    'held-by-one': heldByOne,
    'autoscaler-address': autoscalerAddress,
    'old-patch': oldPatch,
    'no-lease-moves': noLeaseMoves,
  },
})

/**
 * Checks the answer to which Pod reconciles Revisions. The right answer is the Pod that held the lease `REVISION` when
 * the learner answered. The Pod's name and the whole identity in the lease are both accepted.
 */
function revisionHolder(context: GraderContext): Promise<Verdict> {
  const read = podNamed(context.history, NAMESPACE)
  return judgeAnswer(context, 'revision-holder', read, ({ said, ms }) => {
    const holding = holderOf(context, REVISION, ms)
    if (!holding) return nobody(context, REVISION)
    return isHolder(said, holding.identity)
      ? pass(`When you answered, the Lease holder was ${holding.identity}.`, holding.evidence)
      : fail('not-the-holder', 'When you answered, the Lease had a different holder.')
  })
}

/** Checks the answer to how many leases the Pod that reconciles Revisions held when the learner answered. */
function heldByOne(context: GraderContext): Verdict {
  return answerIs(context, 'held-by-one', ({ ms }) => {
    const holding = holderOf(context, REVISION, ms)
    if (!holding) return nobody(context, REVISION)
    const all = leaseHolders(context.history, NAMESPACE, '', ms)
    const held = all.filter((each) => each.holding?.node === holding.node)
    return number(held.length, { of: 'leases' })
  })
}

function autoscalerAddress(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'autoscaler-address', addressNamed(), ({ said, ms }) => {
    const holding = holderOf(context, AUTOSCALER, ms)
    if (!holding) return nobody(context, AUTOSCALER)
    return said === holding.identity.slice(holding.node.length + 1)
      ? pass(`When you answered, the Lease holder was ${holding.identity}.`, holding.evidence)
      : fail('not-the-address', 'When you answered, the Lease contained a different address.')
  })
}

function holderOf({ history }: GraderContext, lease: string, ms: number) {
  return leaseHolders(history, NAMESPACE, lease, ms)[0]?.holding ?? null
}

function nobody(context: GraderContext, lease: string): Verdict {
  return (
    unobservable(context, ['leases']) ??
    fail('nobody-held-it', `The Lease ${lease} had no holder when you answered.`)
  )
}

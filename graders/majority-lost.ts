/** Grades the recovery by its result, so that a forced cluster and a restore both count. */
import { LOST, SURVIVOR, drawOrders } from '../labs/majority-lost/orders.ts'
import {
  type GraderContext,
  type Verdict,
  allHold,
  answerIs,
  apiServerReady,
  counted,
  defineGrader,
  fail,
  holdsFor,
  judge,
  memberUp,
  number,
  pass,
  requireObserved,
  unanswered,
} from '../src/grading/index.ts'
import { lookAtOrders, recovered, withoutOneCluster } from './majority-lost/recovered.ts'

/** How long all members and API servers must be healthy together, in ms. */
const WHOLE_FOR_MS = 5_000

const NO_PROCESS = 3
/** Prints the flag of the running etcd, or the variable that stands for the flag. */
const FIND_FLAG = `pid=$(pgrep -ox etcd) || exit ${NO_PROCESS}
cat /proc/$pid/cmdline /proc/$pid/environ | tr '\\0' '\\n' | grep -i 'force.new.cluster'`

export const grader = defineGrader({
  lab: 'majority-lost',
  tasks: {
    'survivor-orders'(context) {
      const { length } = drawOrders(context.seed).onSurvivor
      return answerIs(context, 'survivor-orders', number(length, { of: 'orders' }))
    },
    recover: requireObserved(['etcd'], recovered),
    'flag-off': requireObserved(['etcd'], flagOff),
    three: requireObserved(['etcd'], threeAgain),
  },
})

async function flagOff(context: GraderContext): Promise<Verdict> {
  const { status, message } = await recovered(context)
  if (status !== 'pass')
    return fail('not-recovered', `This task needs a recovered cluster. ${message}`)
  return (await flagLeft(context)) ?? pass(`etcd on ${SURVIVOR} runs without --force-new-cluster.`)
}

async function flagLeft({ query, signal }: GraderContext): Promise<Verdict | null> {
  const found = await query.exec(SURVIVOR, ['sh', '-c', FIND_FLAG], signal)
  if (!found.ok) return unanswered(found)
  if (found.value.exitCode === NO_PROCESS)
    return fail('etcd-off', `etcd on ${SURVIVOR} is restarting. Wait for it.`)
  if (!/cluster(=(true|t|1))?$/im.test(found.value.stdout)) return null
  return fail(
    'flag-left',
    `etcd on ${SURVIVOR} still runs with --force-new-cluster, so each restart removes all other members. Remove the flag from the manifest.`,
  )
}

async function threeAgain(context: GraderContext): Promise<Verdict> {
  const { history, now } = context
  const notOne = withoutOneCluster(history)
  if (notOne) return notOne
  const list = history.members().at(-1)
  const voters = list?.members.filter(({ name, learner }) => name !== '' && !learner) ?? []
  if (!list || voters.length < 3) {
    return fail(
      'member-missing',
      `The cluster has ${counted(voters.length, 'voter')}. Add each of the other nodes as a learner, start it, and promote it.`,
      list?.evidence,
    )
  }
  const flag = await flagLeft(context)
  if (flag) return flag
  const nodes = [SURVIVOR, ...LOST]
  for (const orders of await Promise.all(nodes.map((node) => lookAtOrders(context, node))))
    if ('status' in orders) return orders
  const whole = allHold(
    ...nodes.flatMap((node) => [memberUp(history, node), apiServerReady(history, node)]),
  )
  const window = { from: list.from, to: now() }
  return judge(
    holdsFor(whole.holding, WHOLE_FOR_MS, window, history.gaps('etcd'), history.pauses()),
    {
      yes: () =>
        pass(
          'Three members vote in one cluster, and all three API servers serve its data.',
          list.evidence,
        ),
      no: () =>
        fail(
          'not-healthy-yet',
          `All three members and API servers must stay healthy for ${WHOLE_FOR_MS / 1000} s. Wait, or start whatever is down.`,
        ),
    },
  )
}

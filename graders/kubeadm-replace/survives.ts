/** Checks the purpose of the replacement: the cluster can lose a control plane node again. */
import { DEAD, LIVING } from '../../labs/kubeadm-replace/set-up.ts'
import {
  type GraderContext,
  type Timeline,
  type Verdict,
  allHold,
  anyHolds,
  doesNotHold,
  fail,
  holdsFor,
  listed,
  nodeFrozen,
  nodePower,
  pass,
  unplugged,
  writesUp,
} from '../../src/grading/index.ts'
import { SURVIVES_FOR_MS } from './limits.ts'
import { replaced } from './members.ts'

export function survives(context: GraderContext): Verdict {
  const { history } = context
  const whole = replaced(history)
  const gone = (node: string): Timeline =>
    anyHolds(
      doesNotHold(nodePower(history, node)),
      unplugged(history, node),
      nodeFrozen(history, node),
    )
  const oneOff = anyHolds(...LIVING.map(gone))
  const proof = allHold(whole, oneOff, writesUp(history))
  const window = { from: history.readyMs ?? 0, to: context.now() }
  const found = holdsFor(proof.holding, SURVIVES_FOR_MS, window, proof.gaps, history.pauses())
  const long = `${SURVIVES_FOR_MS / 1000} s`
  if (found.seen === 'yes') {
    const message = `Writes succeeded for ${long} while another node was down, so ${DEAD} counts towards quorum.`
    return pass(message, proof.evidence(found.value))
  }

  const off = LIVING.filter((node) => gone(node).holding.at(-1)?.to === Infinity)
  const isWhole = whole.holding.at(-1)?.to === Infinity
  if (off.length === 0) {
    return isWhole
      ? fail('not-tested', `Power off cp-1 or cp-2 until writes have succeeded for ${long}.`)
      : fail('not-replaced', `${DEAD} has no vote in etcd yet. Replace it first.`)
  }
  if (isWhole && off.length === 1) {
    return fail(
      'still-testing',
      `Writes have not succeeded for ${long} without ${listed(off)} yet. Wait.`,
    )
  }
  return fail(
    'quorum-lost',
    `Without ${listed(off)}, etcd has no quorum. Bring the nodes back, then power off just one after ${DEAD} has joined.`,
    oneOff.evidence(window),
  )
}

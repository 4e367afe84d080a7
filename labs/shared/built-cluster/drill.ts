/**
 * The director of the lab: on `lab start`, it takes the control plane machines away, one after another. It reports to
 * the grader with notes: `drill` at the start, and `round` after each machine.
 */
import {
  type Director,
  type StartReply,
  clusterBeganMs,
  listed,
  writeOutage,
} from '../../../src/grading/index.ts'
import {
  BALANCER,
  CONTROL_PLANES,
  isServing,
  isVoting,
  isWritable,
  machinesOf,
  memberOf,
  steadyWithout,
} from './drill-rules.ts'
import { OFF_LIMIT_MS, OUTAGE_MS, RETURN_LIMIT_MS } from './limits.ts'

export async function runDrills(director: Director): Promise<void> {
  for (;;) {
    await director.untilStart(() => reply(director))
    director.note('drill', 'The control plane test begins')
    for (const node of CONTROL_PLANES) if (!(await takeAway(director, node))) break
  }
}

function reply({ history }: Director): StartReply {
  const began = clusterBeganMs(history)
  if (began === null) return { refuse: 'There is no cluster to test yet. Build it first.' }
  const members = CONTROL_PLANES.map((node) => memberOf(history, node))
  const broken = [
    ...CONTROL_PLANES.filter((node) => !isServing(history, node, began)).map(
      (node) => `${node} has no ready API server`,
    ),
    ...members
      .filter((member) => !isVoting(history, member, began))
      .map((member) => `${member} has no voting etcd member`),
    ...(isWritable(history, began) ? [] : ['writes through lb:6443 fail']),
  ]
  if (broken.length > 0) {
    return {
      refuse: `The test needs a complete control plane, but ${listed(broken)}. Repair that or wait a moment, then try again.`,
    }
  }
  return {
    accept:
      'The test has begun: cp-1, cp-2 and cp-3 lose power one at a time. This takes one or two minutes. `lab check survives` shows its progress.',
  }
}

/** Switches a machine off and on again. Returns whether the test can continue. */
async function takeAway(director: Director, node: string): Promise<boolean> {
  const { history } = director
  const machines = machinesOf(history, node)
  const power = async (fault: 'power-off' | 'power-on') => {
    // The learner may have changed the machine's power already. The grader notices that.
    for (const target of machines) await director.fault({ fault, target }).catch(() => undefined)
  }
  const offMs = director.now()
  const sinceOff = () => ({ from: offMs, to: director.now() })
  const isSteady = () => steadyWithout(history, node, sinceOff(), 'balanced').seen === 'yes'
  const hasStopped = () => writeOutage(director, sinceOff()).longestMs > OUTAGE_MS
  await power('power-off')
  await waitFor(director, OFF_LIMIT_MS, () => isSteady() || hasStopped())
  const hasSurvived = isSteady() && !hasStopped()

  const onMs = director.now()
  await power('power-on')
  const isBack = () =>
    isServing(history, node, onMs) &&
    isVoting(history, memberOf(history, node), onMs) &&
    history.rotation(BALANCER).findLast(({ server }) => server === node)?.up === true
  const back = hasSurvived && (await waitFor(director, RETURN_LIMIT_MS, isBack))
  const text = back ? `${node} is back` : `The test stops at ${node}`
  director.note('round', text, { node, offMs, onMs, back })
  return back
}

/** Returns whether the condition became true in time. */
async function waitFor(
  director: Director,
  limitMs: number,
  holds: () => boolean,
): Promise<boolean> {
  const end = director.elapsed() + limitMs
  await director.until('the cluster', async () => holds() || director.elapsed() > end)
  return holds()
}

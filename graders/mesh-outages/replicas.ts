/** Checks that every component has a replica on each worker, and that the shop can be updated with one worker off. */
import {
  type FaultSpan,
  type GraderContext,
  type History,
  type PodLife,
  type Verdict,
  counted,
  fail,
  faultSpans,
  listed,
  pass,
  STABLE_MS,
} from '../../src/grading/index.ts'
import { COMPONENTS } from '../linkerd/control-plane.ts'
import { bestOf, covers, isReadyAt, servingAt, shopPods, unlessServed } from './mesh.ts'

export function redundant({ history, now }: GraderContext): Verdict {
  const serving = COMPONENTS.map((name) => ({ name, pods: servingAt(history, name, now()) }))
  for (const { name, pods } of serving) {
    const { size } = new Set(pods.map(({ node }) => node))
    if (size >= 2) continue
    return fail(
      'too-few-nodes',
      `linkerd-${name} has ready Pods on ${counted(size, 'node')}. Run one on each of the two workers.`,
    )
  }
  return pass(
    'Each of the three components has ready Pods on two nodes.',
    serving.flatMap(({ pods }) => pods.flatMap(({ evidence }) => evidence)),
  )
}

export function rolloutSurvives({ history }: GraderContext): Verdict {
  const losses = faultSpans(history, 'power-off').filter(({ node }) => node.startsWith('w-'))
  return (
    bestOf(losses.map((loss) => judgeLoss(history, loss))) ??
    fail('nothing-lost', 'No worker has lost power. Power one off, then replace the stock Pod.')
  )
}

function judgeLoss(history: History, loss: FaultSpan): Verdict {
  const { node, from, evidence } = loss
  const lost = COMPONENTS.filter((name) => servingAt(history, name, from).length === 0)
  if (lost.length > 0) {
    return fail(
      'component-lost',
      `Without ${node}, no ready replica of ${listed(lost)} was left. Power ${node} on, and run each component on both workers first.`,
      evidence,
    )
  }
  const hit = COMPONENTS.every((name) =>
    servingAt(history, name, from - 1).some((pod) => pod.node === node),
  )
  if (!hit) {
    return fail(
      'nothing-there',
      `${node} did not have a ready replica of each component, so its loss does not test all three. Power ${node} on, and run each component on both workers first.`,
      evidence,
    )
  }
  const created = shopPods(history, 'stock').filter(({ firstSeenMs }) => covers(loss, firstSeenMs))
  return (
    bestOf(created.map((pod) => judgeRollout(history, pod, loss))) ??
    fail('no-new-pod', `No stock Pod was created while ${node} was off. Replace it.`, evidence)
  )
}

/** Only after the old Pods have ended does an answer prove that the proxy of web has learned the new address. */
function judgeRollout(history: History, pod: PodLife, loss: FaultSpan): Verdict {
  const { name, firstSeenMs, firstReadyMs } = pod
  const older = shopPods(history, 'stock').filter((each) => each.firstSeenMs < firstSeenMs)
  const replacedMs = Math.max(
    firstReadyMs ?? Infinity,
    ...older.map(({ deletedMs }) => deletedMs ?? Infinity),
  )
  if (replacedMs >= loss.to || !isReadyAt(pod, replacedMs)) {
    return fail(
      'not-replaced',
      `${name} has not replaced the old stock Pod while ${loss.node} was off. Keep the worker off until the new Pod is ready and the old one is gone.`,
      pod.evidence,
    )
  }
  const window = { from: firstSeenMs, to: replacedMs + STABLE_MS }
  return (
    unlessServed(history, window, `while ${name} replaced the old Pod`) ??
    pass(
      `With ${loss.node} off, ${name} got its proxy and its certificate, and replaced the old Pod. No shop request failed.`,
      [...loss.evidence, ...pod.evidence],
    )
  )
}

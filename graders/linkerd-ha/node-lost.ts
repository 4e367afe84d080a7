/** Checks that new Pods still get their proxies after a node with an injector was lost. */
import {
  type FaultSpan,
  type GraderContext,
  type History,
  type PodLife,
  type Verdict,
  unobservable,
  fail,
  faultSpans,
  pass,
  powerKept,
  seconds,
  webhookPolicy,
} from '../../src/grading/index.ts'
import { INJECTORS, INJECTOR_CONFIGURATION, PROXY } from '../linkerd/control-plane.ts'

export function nodeLost(context: GraderContext): Verdict {
  const { history } = context
  const lost = faultSpans(history, 'power-off').filter(({ node }) => node.startsWith('w-'))
  for (const span of lost) {
    const { there, elsewhere } = injectorsAt(history, span)
    if (!there || !elsewhere || !refused(history, span)) continue
    const pod = newPods(history, span).find((each) => runsProxy(history, each, span))
    if (!pod) continue
    return pass(
      `${span.node} lost power while it ran an injector. ${seconds(pod.firstSeenMs - span.from)} s later, ${pod.name} was created, and got its proxy from an injector on another node.`,
      [...span.evidence, ...pod.evidence],
    )
  }
  const last = lost.at(-1)
  const blind = unobservable(context, ['pods', 'webhooks', 'processes'])
  if (blind) return blind
  return last
    ? notSeen(history, last)
    : powerKept(
        history,
        'nothing-lost',
        (node) => node.startsWith('w-'),
        'No worker has lost power since the lab became ready. Power off one that runs an injector.',
      )
}

/** Number of injectors that were ready when the node was lost, on that node and on others. */
function injectorsAt(history: History, { node, from }: FaultSpan) {
  const ready = history
    .pods({ ...INJECTORS, since: 'boot' })
    .filter(({ readySpans }) => readySpans.some((span) => span.from < from && span.to > from))
  const there = ready.filter((pod) => pod.node === node).length
  return { there, elsewhere: ready.length - there }
}

/** Whether the webhook's failure policy was already Fail when the node was lost. */
function refused(history: History, { from }: FaultSpan): boolean {
  const { holding } = webhookPolicy(history, INJECTOR_CONFIGURATION, 'Fail')
  return holding.some((each) => each.from < from && each.to > from)
}

/** Pods of the application that were created while the node was off. */
function newPods(history: History, { from, to }: FaultSpan): PodLife[] {
  return history
    .pods({ namespace: 'shop', owner: 'ReplicaSet/web-' })
    .filter(({ firstSeenMs }) => firstSeenMs > from && firstSeenMs < to)
}

/** Whether the Pod has a proxy, and the proxy's process started on another node while the lost node was off. */
function runsProxy(history: History, pod: PodLife, { node, from, to }: FaultSpan): boolean {
  return (
    pod.sidecars.includes(PROXY) &&
    history
      .processes({ component: `pod/shop/${pod.name}/${PROXY}` })
      .some((run) => run.node !== node && (run.startMs ?? 0) > from && (run.startMs ?? 0) < to)
  )
}

function notSeen(history: History, span: FaultSpan): Verdict {
  const { node, evidence, to } = span
  const { there, elsewhere } = injectorsAt(history, span)
  if (there === 0) {
    return fail(
      'no-injector-there',
      `${node} had no ready injector when it was lost. Power off a worker that has one.`,
      evidence,
    )
  }
  if (!refused(history, span)) {
    return fail(
      'failure-ignored',
      `When ${node} was lost, ${INJECTOR_CONFIGURATION} had failurePolicy Ignore, so a Pod could silently have been created without a proxy. Set the failurePolicy to Fail, then power off the node again.`,
      evidence,
    )
  }
  const bare = newPods(history, span).find(({ sidecars }) => !sidecars.includes(PROXY))
  if (bare) {
    return fail(
      'pod-without-proxy',
      `${bare.name} was created while ${node} was off, and has no ${PROXY} container.`,
      [...evidence, ...bare.evidence],
    )
  }
  if (elsewhere === 0) {
    return fail(
      'no-injector-left',
      `The only injector was on ${node}, so no injector was left for new Pods.`,
      evidence,
    )
  }
  return to === Infinity
    ? fail(
        'no-new-pod',
        `${node} is off. Injectors left on other nodes: ${elsewhere}. Scale up the web Deployment in the shop namespace now, so that a new Pod starts with its proxy.`,
        evidence,
      )
    : fail(
        'back-too-soon',
        `${node} was back on before a new web Pod was created. Create one while the node is off.`,
        evidence,
      )
}

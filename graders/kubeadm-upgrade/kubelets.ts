/** The checks of the kubelets' upgrade: version skew, and a drain before each restart. */
import { TARGET } from '../../labs/kubeadm-upgrade/versions.ts'
import {
  type GraderContext,
  type History,
  type PodLife,
  type Verdict,
  clip,
  fail,
  listed,
  nodeCordoned,
  pass,
} from '../../src/grading/index.ts'
import {
  CONTROL_PLANES,
  evidenceOf,
  firstUpgradedMs,
  NEVER,
  NODES,
  withOldKubelet,
} from './progress.ts'

/**
 * How long after its restart a kubelet's new version may be noted, in ms. A script may have uncordoned the node by
 * then.
 */
const NOTED_WITHIN_MS = 20_000
/** On a busy machine, a kubelet's restart may be recorded this long after the uncordon that followed it, in ms. */
const RESTART_SEEN_MS = 3_000
const WEB = { namespace: 'default', owner: 'ReplicaSet/web-' }

export function kubeletsInOrder({ history }: GraderContext): Verdict {
  for (const node of NODES) {
    const ms = firstUpgradedMs(history, node, 'kubelet')
    const older = serversOf(node).filter(
      (each) => firstUpgradedMs(history, each, 'kube-apiserver') > ms,
    )
    if (older.length === 0) continue
    const message = `The kubelet on ${node} was upgraded to ${TARGET} before the API server on ${listed(older)}. Reset the lab and upgrade the API servers first.`
    return fail('kubelet-too-new', message, evidenceOf(history, [node, ...older]))
  }
  const old = withOldKubelet(history)
  if (old.length > 0) {
    const message = `The old kubelet is still running on ${listed(old)}. Install ${TARGET} there after the control plane, and restart the kubelet.`
    return fail('old-kubelet', message)
  }
  for (const node of NODES) {
    const last = history.nodes(node).at(-1)
    if (last?.ready === 'True' && !last.unschedulable) continue
    const message = last?.unschedulable
      ? `${node} is still cordoned. Uncordon it.`
      : `${node} is not Ready. Check its kubelet.`
    return fail('not-in-service', message, last?.evidence)
  }
  const message = `Every kubelet runs ${TARGET}, and none was ever newer than its API servers.`
  return pass(message, evidenceOf(history, NODES))
}

/** The nodes whose API servers a kubelet uses: its own, or all of them through the load balancer. */
function serversOf(node: string): readonly string[] {
  return CONTROL_PLANES.some((each) => each === node) ? [node] : CONTROL_PLANES
}

export function drainedFirst({ history }: GraderContext): Verdict {
  for (const node of NODES) {
    const ms = firstUpgradedMs(history, node, 'kubelet')
    if (ms === NEVER || wasDrained(history, node, ms)) continue
    const message = `${node} was not drained when its kubelet restarted with ${TARGET}. Reset the lab and drain each node first.`
    return fail('not-drained', message, evidenceOf(history, [node]))
  }
  const last = lastOfWeb(history)
  if (last) {
    const message = `${last.name}, the last Ready web Pod, was removed from ${last.node}. Reset the lab and drain one node at a time, without bypassing the budget.`
    return fail('web-down', message, last.evidence)
  }
  const old = withOldKubelet(history)
  if (old.length === 0)
    return pass('Every node was drained when its kubelet was upgraded.', evidenceOf(history, NODES))
  const message = `The old kubelet is still running on ${listed(old)}. Drain each node before you upgrade its kubelet.`
  return fail('not-done-yet', message)
}

/** The earliest time at which the restart can have begun whose new version was noted at `notedMs`. */
function restartBeganMs(history: History, node: string, notedMs: number): number {
  const earliest = notedMs - NOTED_WITHIN_MS
  const runs = history.processes({ node, component: 'kubelet' })
  const startMs = runs.findLast((run) => (run.startMs ?? NEVER) <= notedMs)?.startMs ?? earliest
  const exitMs = runs.findLast((run) => (run.exitMs ?? NEVER) <= startMs)?.exitMs ?? startMs
  return Math.max(earliest, exitMs - RESTART_SEEN_MS)
}

/**
 * Whether a node was cordoned at the restart that was noted at `ms`, and the Pods that a drain evicts were gone by the
 * end of that.
 */
function wasDrained(history: History, node: string, ms: number): boolean {
  const window = { from: restartBeganMs(history, node, ms), to: ms }
  const cordoned = clip(nodeCordoned(history, node).holding, window).at(-1)
  if (!cordoned) return false
  return history
    .pods({ node })
    .filter(({ owner, phase }) => !/^(DaemonSet|Node)\//.test(owner ?? '') && phase !== 'Succeeded')
    .every(({ scheduledMs, deletingMs, deletedMs }) => {
      const cameLater = (scheduledMs ?? 0) >= cordoned.to
      return cameLater || (deletingMs ?? deletedMs ?? NEVER) <= cordoned.to
    })
}

/** A web Pod that was removed while it was the only Ready one. */
function lastOfWeb(history: History): PodLife | undefined {
  const pods = history.pods(WEB)
  const ready = pods.flatMap(({ readySpans }) => readySpans)
  return pods.find(
    ({ deletingMs: ms, readySpans }) =>
      ms !== null &&
      readySpans.at(-1)?.to === ms &&
      !ready.some(({ from, to }) => from <= ms && ms < to),
  )
}

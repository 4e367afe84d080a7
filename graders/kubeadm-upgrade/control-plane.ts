/** The checks of what `kubeadm upgrade` does: the static Pods, the cluster's configuration and the addons. */
import { TARGET, versionIn } from '../../labs/kubeadm-upgrade/versions.ts'
import {
  type GraderContext,
  type Verdict,
  fail,
  listed,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { begunMs, CONTROL_PLANES, evidenceOf, finishedMs, NEVER } from './progress.ts'

const CONFIGURATION = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config'
const KUBE_PROXY = '/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy'

interface ConfigMap {
  readonly data?: { readonly ClusterConfiguration?: string }
}
interface DaemonSet {
  readonly spec: {
    readonly template: {
      readonly spec: { readonly containers: readonly { readonly image: string }[] }
    }
  }
}

export async function firstNode({ history, query }: GraderContext): Promise<Verdict> {
  const node = CONTROL_PLANES.find((each) => finishedMs(history, each) < NEVER)
  if (!node) {
    const message = `No node has its API server, controller manager and scheduler on ${TARGET} yet. Upgrade one with kubeadm upgrade apply.`
    return fail('not-upgraded', message)
  }
  const stored = await query.get<ConfigMap>(CONFIGURATION)
  if (!stored.ok && stored.status !== 404) return unanswered(stored)
  const text = (stored.ok && stored.value.data?.ClusterConfiguration) || ''
  const evidence = evidenceOf(history, [node])
  if (/^kubernetesVersion: v(\S+)$/m.exec(text)?.[1] === TARGET)
    return pass(
      `The control plane on ${node} runs ${TARGET}, and kubeadm has stored that version.`,
      evidence,
    )
  const message = `The control plane on ${node} runs ${TARGET}, but the kubeadm-config ConfigMap does not record that version. Run kubeadm upgrade apply there, or wait until it has finished.`
  return fail('old-configuration', message, evidence)
}

export async function oneAtATime({ history, query }: GraderContext): Promise<Verdict> {
  const begun = CONTROL_PLANES.filter((node) => begunMs(history, node) < NEVER).toSorted(
    (a, b) => begunMs(history, a) - begunMs(history, b),
  )
  for (const [i, node] of begun.entries()) {
    const next = begun[i + 1]
    if (next === undefined || finishedMs(history, node) <= begunMs(history, next)) continue
    const message = `The upgrade of ${next} started before ${node} had finished. Reset the lab and upgrade one node at a time.`
    return fail('together', message, evidenceOf(history, [node, next]))
  }
  const old = CONTROL_PLANES.filter((node) => finishedMs(history, node) === NEVER)
  if (old.length > 0) {
    const message = `The control plane has not been upgraded yet on ${listed(old)}. Upgrade one node at a time.`
    return fail('not-upgraded', message)
  }
  const proxy = await query.get<DaemonSet>(KUBE_PROXY)
  if (!proxy.ok && proxy.status !== 404) return unanswered(proxy)
  const [container] = proxy.ok ? proxy.value.spec.template.spec.containers : []
  const evidence = evidenceOf(history, CONTROL_PLANES)
  if (versionIn(container?.image ?? '') === TARGET)
    return pass(`${listed(begun)} were upgraded one at a time, followed by kube-proxy.`, evidence)
  const message = `All control plane nodes run ${TARGET}, but kube-proxy does not. Let kubeadm upgrade node finish on the last node.`
  return fail('old-addons', message, evidence)
}

/** Checks the results of `kubeadm join`, and finds out why a machine is not part of the control plane. */
import { CONTROL_PLANES, isServing, isVoting } from '../../labs/shared/built-cluster/drill-rules.ts'
import {
  type GraderContext,
  type Verdict,
  agreed,
  fail,
  listed,
  pass,
} from '../../src/grading/index.ts'
import { inCluster, isRunning, readinessOf } from './looks.ts'

const UPLOADED_CERTIFICATES = '/api/v1/namespaces/kube-system/secrets/kubeadm-certs'
const ELECTED = ['kube-scheduler', 'kube-controller-manager']
/** Only `kubeadm init` writes this file. */
const SUPER_ADMIN = '/etc/kubernetes/super-admin.conf'

export function controlPlanesJoined(context: GraderContext): Verdict | Promise<Verdict> {
  const { history, topology } = context
  return inCluster(context, async (beganMs) => {
    const hasJoined = (node: string) =>
      readinessOf(history, node) === 'True' &&
      isServing(history, node, beganMs) &&
      (topology.etcd === 'external' || isVoting(history, node, beganMs))
    const missing = CONTROL_PLANES.filter((node) => !hasJoined(node))
    if (missing.length === 0) {
      const stopped = CONTROL_PLANES.flatMap((node) =>
        ELECTED.filter((each) => !isRunning(history, node, each)).map(
          (each) => `${each} on ${node}`,
        ),
      )
      if (stopped.length > 0)
        return fail(
          'component-down',
          `All three nodes have joined, but ${listed(stopped)} ${agreed(stopped.length, 'is', 'are')} not running. Wait a moment, or check the manifests there.`,
        )
      const evidence = CONTROL_PLANES.flatMap((node) => history.nodes(node).at(-1)?.evidence ?? [])
      return pass(
        'cp-1, cp-2 and cp-3 are Ready, and each runs an API server, a scheduler and a controller manager.',
        evidence,
      )
    }
    const mistake =
      missing.length < CONTROL_PLANES.length ? await mistakeOn(context, missing) : null
    const message = `${listed(missing)} ${agreed(missing.length, 'is', 'are')} not a working part of the control plane yet. Join each node with kubeadm join --control-plane.`
    return mistake ?? fail('not-joined', message)
  })
}

async function mistakeOn(
  { history, query }: GraderContext,
  nodes: readonly string[],
): Promise<Verdict | null> {
  const hasServer = (node: string) => isRunning(history, node, 'kube-apiserver')
  const hadServer = (node: string, sinceMs: number) =>
    history
      .processes({ node, component: 'kube-apiserver' })
      .some(({ exitMs }) => (exitMs ?? Infinity) >= sinceMs)
  const strangers = nodes.filter((node) => readinessOf(history, node) === undefined)
  const worker = nodes.find((node) => {
    const changes = history.nodes(node)
    const registered = changes[changes.findLastIndex(({ ready }) => ready === 'absent') + 1]
    return registered !== undefined && !hadServer(node, registered.ms)
  })
  if (worker)
    return fail(
      'joined-as-worker',
      `${worker} has joined but has not started an API server. If it joined as a worker, reset it and rejoin with --control-plane.`,
    )
  for (const node of strangers.filter(hasServer)) {
    const ran = await query.exec(node, ['test', '-e', SUPER_ADMIN])
    if (ran.ok && ran.value.exitCode === 0)
      return fail(
        'own-cluster',
        `${node} is running its own cluster because kubeadm init ran there. Reset it and use kubeadm join.`,
      )
  }
  if (strangers.every(hasServer)) return null
  const uploaded = await query.get(UPLOADED_CERTIFICATES)
  if (uploaded.ok || uploaded.status !== 404) return null
  return fail(
    'certificates-gone',
    `${listed(strangers)} cannot download the cluster's certificates, because they were never uploaded or have expired. Upload them again and join with the new key.`,
  )
}

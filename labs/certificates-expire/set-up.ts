/** Gives the cluster certificates that really expire within hours, and makes every program use them. */
import type { SetupContext } from '../../src/grading/index.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
/** The components whose certificate is inside a kubeconfig, which they read only when they start. */
export const READ_ONLY_AT_START = ['kube-controller-manager', 'kube-scheduler'] as const

/** Long enough for a lab that is left over lunch, and short enough to be "tonight". */
const SHORT_LIFE = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
certificateValidityPeriod: 9h
encryptionAlgorithm: ECDSA-P256
kubernetesVersion: VERSION
`

/** Without a version in its configuration, kubeadm would ask the internet for one. */
const RENEW = `
config=$(mktemp) && sed "s/VERSION/$(kubeadm version -o short)/" >"$config" &&
kubeadm certs renew all --config "$config" && rm "$config"
`

export async function shortenCertificates(setup: SetupContext): Promise<void> {
  await onEach((node) => setup.exec(node, ['sh', '-c', RENEW], { input: SHORT_LIFE }))
  const admin = await setup.readFile('cp-1', '/etc/kubernetes/admin.conf')
  await setup.exec('workstation', ['sh', '-c', 'cat >~/.kube/config'], { input: admin })

  await onEach((node) => moveManifests(setup, node, '/etc/kubernetes/manifests', '/root'))
  await onEach((node) => untilRunning(setup, node, 0))
  // The controller manager does not release its lease, so the next one would have to wait until it expires.
  const lease = ['-n', 'kube-system', 'delete', 'lease', 'kube-controller-manager']
  await setup.exec('workstation', ['kubectl', ...lease, '--ignore-not-found'])
  await onEach((node) => moveManifests(setup, node, '/root', '/etc/kubernetes/manifests'))
  await onEach((node) => untilRunning(setup, node, READ_ONLY_AT_START.length))
}

function onEach(act: (node: string) => Promise<unknown>): Promise<unknown> {
  return Promise.all(CONTROL_PLANES.map(act))
}

function moveManifests(setup: SetupContext, node: string, from: string, to: string) {
  return setup.exec(node, ['mv', ...READ_ONLY_AT_START.map((name) => `${from}/${name}.yaml`), to])
}

function untilRunning(setup: SetupContext, node: string, count: number): Promise<void> {
  // The name of a process has at most 15 characters.
  const names = READ_ONLY_AT_START.map((name) => name.slice(0, 15)).join('|')
  return setup.until(
    `the scheduler and the controller manager on ${node} to ${count === 0 ? 'stop' : 'start'}`,
    async () => {
      const { stdout } = await setup.exec(node, ['sh', '-c', `pgrep -cx '${names}' || true`])
      return Number(stdout) === count
    },
  )
}

/** Leaves cp-3 as a power cut can leave a machine: it is running, but important files are empty. */
import type { SetupContext } from '../../src/grading/index.ts'

export const DEAD = 'cp-3'
export const LIVING = ['cp-1', 'cp-2'] as const

/** With an empty admin.conf, `kubeadm reset` cannot reach the cluster, so it leaves the etcd member behind. */
const DAMAGE = `
names='etcd|kube-apiserver|kube-controller|kube-scheduler'
pkill -KILL -x "$names"
while pgrep -x "$names"; do sleep 0.1; done
find /etc/kubernetes/*.conf /etc/kubernetes/pki /var/lib/etcd -type f -exec truncate -s 0 {} +
`

export async function damageNode(setup: SetupContext): Promise<void> {
  await leaveOldJoinCommand(setup)
  await setup.unit(DEAD, 'stop', 'kubelet')
  await setup.exec(DEAD, ['sh', '-c', DAMAGE])
  for (const node of LIVING) {
    await setup.until(`etcd on ${node} to become healthy`, async () => {
      const { stdout } = await setup.exec(node, [
        'sh',
        '-c',
        'etcdctl endpoint health 2>&1 || true',
      ])
      return stdout.includes('is healthy')
    })
  }
}

/** Saves the command from the day of the installation, and deletes the Secrets that would have expired since. */
async function leaveOldJoinCommand(setup: SetupContext): Promise<void> {
  const lastLine = async (...words: readonly string[]): Promise<string> =>
    (await setup.exec('cp-1', ['kubeadm', ...words])).stdout.trim().replace(/^.*\n/s, '')
  const join = await lastLine('token', 'create', '--print-join-command')
  const key = await lastLine('init', 'phase', 'upload-certs', '--upload-certs')
  const remove = ['kubectl', '-n', 'kube-system', 'delete', 'secret']
  await setup.exec('cp-1', [...remove, 'kubeadm-certs'])
  await setup.exec('cp-1', [...remove, '--field-selector=type=bootstrap.kubernetes.io/token'])
  const notes = `# From the output of kubeadm init, last spring\n${join} --control-plane --certificate-key ${key}\n`
  await setup.exec('workstation', ['sh', '-c', 'cat >~/join.txt'], { input: notes })
}

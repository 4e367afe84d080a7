/** kubectl for set-ups and directors. It runs on cp-1, so that the learner's kubeconfig has no effect on it. */
import type { SetupContext } from '../../src/grading/index.ts'

type Lab = Pick<SetupContext, 'exec'>

/** The load balancer is left out, because the set-up reloads it, which may reset a connection. */
const KUBECTL = ['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', '--server=https://cp-1:6443']

export async function kubectl(lab: Lab, ...args: readonly string[]): Promise<string> {
  return (await lab.exec('cp-1', [...KUBECTL, ...args])).stdout
}

/**
 * Creates each of the objects that the API accepts, and then throws if it has refused one. The objects are not on the
 * command line, because the evidence shows that.
 */
export async function create(lab: Lab, items: readonly object[]): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  await lab.exec('cp-1', [...KUBECTL, 'create', '--save-config', '--validate=false', '-f', '-'], {
    input,
  })
}

/** Checks that the three etcd hosts form one cluster. */
import { isVoting } from '../../labs/shared/built-cluster/drill-rules.ts'
import {
  type GraderContext,
  type Verdict,
  counted,
  fail,
  listed,
  pass,
} from '../../src/grading/index.ts'
import { isRunning } from './looks.ts'

const HOSTS = ['etcd-1', 'etcd-2', 'etcd-3']

export function etcdFormed({ history }: GraderContext): Verdict {
  // Only answers of the present process count, because the learner may have built the cluster again.
  const voting = HOSTS.filter((node) => {
    const run = history.processes({ node, component: 'etcd' }).at(-1)
    return run?.exitMs === null && isVoting(history, node, run.startMs ?? 0)
  })
  const list = history.members().at(-1)
  if (voting.length > 0 && list && list.members.length < HOSTS.length) {
    const message = `etcd has started a cluster with only ${counted(list.members.length, 'member')}. All three hosts must be members of the same cluster.`
    return fail('separate-clusters', message, list.evidence)
  }
  const stopped = HOSTS.filter((node) => !isRunning(history, node, 'etcd'))
  if (stopped.length > 0)
    return fail(
      'not-running',
      `etcd is not running on ${listed(stopped)}. It needs a running kubelet, its certificates and a manifest.`,
    )
  const silent = HOSTS.filter((node) => !voting.includes(node))
  if (silent.length > 0 || !list)
    return fail(
      'no-answer',
      `etcd is running on all three hosts, but is not responding as a member on ${listed(silent.length > 0 ? silent : HOSTS)}. Wait a moment, or check its certificates.`,
    )
  return pass('All three hosts are voting members of one etcd cluster.', list.evidence)
}

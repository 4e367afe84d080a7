/** Checks kubeadm's two addons: CoreDNS must run on two machines, and kube-proxy must lead a worker to it. */
import {
  type GraderContext,
  type Verdict,
  fail,
  listed,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { hasReached, inCluster, readinessOf } from './looks.ts'

const DNS_SERVICE = '10.96.0.10:53'

export function dnsIsSpread(context: GraderContext): Verdict | Promise<Verdict> {
  const { history } = context
  const podsOf = (owner: string) =>
    history
      .pods({ namespace: 'kube-system', owner })
      .filter(({ deletingMs }) => deletingMs === null)
  return inCluster(context, async () => {
    const proxies = podsOf('DaemonSet/kube-proxy')
    if (proxies.length === 0 || proxies.some(({ ready }) => !ready))
      return fail(
        'kube-proxy-down',
        'kube-proxy is not running on every node, so Services do not work there. Wait a moment, or read its log.',
      )
    const servers = podsOf('ReplicaSet/coredns-').filter(
      ({ ready, simulated }) => ready && !simulated,
    )
    const nodes = [...new Set(servers.map(({ node }) => node ?? ''))].sort()
    const evidence = servers.flatMap((each) => each.evidence.slice(-1))
    if (nodes.length === 0)
      return fail('dns-down', 'No Pod of CoreDNS is ready. Wait a moment, or read their logs.')
    if (nodes.length === 1)
      return fail(
        'one-node',
        `CoreDNS is ready only on ${listed(nodes)}, so names would stop working with that machine. Let its Pods be scheduled again.`,
        evidence,
      )
    if (readinessOf(history, 'w-1') !== 'True')
      return fail('no-worker', 'There is no worker from which DNS could be tried. Join w-1 first.')
    const reached = await hasReached(context, 'w-1', DNS_SERVICE)
    if (!reached.ok) return unanswered(reached)
    return reached.value
      ? pass(`CoreDNS runs on ${listed(nodes)}, and w-1 reaches it through its Service.`, evidence)
      : fail(
          'unreachable',
          `w-1 cannot connect to ${DNS_SERVICE}. Check kube-proxy there, and the Service kube-dns.`,
        )
  })
}

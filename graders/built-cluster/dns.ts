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

const SERVICE = '/api/v1/namespaces/kube-system/services/kube-dns'
/** Asks the Service for the name of its own address, which works with any cluster domain. */
const DIG = 'dig +short +time=1 +tries=1 "@$1" -x "$1"'
/** The shell's exit status for a program that is not installed. Labs also run without dig. */
const NOT_INSTALLED = 127

export function dnsIsSpread(context: GraderContext): Verdict | Promise<Verdict> {
  const { history } = context
  // The kind of the owner does not matter: CoreDNS may also run as a DaemonSet.
  const podsOf = (prefix: string) =>
    history
      .pods({ namespace: 'kube-system' })
      .filter(({ name, deletingMs }) => name.startsWith(prefix) && deletingMs === null)
  return inCluster(context, async () => {
    const proxies = podsOf('kube-proxy-')
    if (proxies.length === 0 || proxies.some(({ ready }) => !ready))
      return fail(
        'kube-proxy-down',
        'kube-proxy is not running on every node, so Services do not work there. Wait a moment, or read its log.',
      )
    const servers = podsOf('coredns-').filter(({ ready, simulated }) => ready && !simulated)
    const nodes = [...new Set(servers.map(({ node }) => node ?? ''))].sort()
    const evidence = servers.flatMap((each) => each.evidence.slice(-1))
    if (nodes.length === 0)
      return fail('dns-down', 'No CoreDNS Pod is ready. Wait a moment, or read the CoreDNS logs.')
    if (nodes.length === 1)
      return fail(
        'one-node',
        `CoreDNS is ready only on ${listed(nodes)}, so losing that node would take down DNS. Restart the coredns Deployment to spread its Pods.`,
        evidence,
      )
    if (readinessOf(history, 'w-1') !== 'True')
      return fail('no-worker', 'There is no worker to test DNS from. Join w-1 first.')
    return (
      (await whyUnresolved(context)) ??
      pass(
        `CoreDNS runs on ${listed(nodes)} and answers queries from w-1 through its Service.`,
        evidence,
      )
    )
  })
}

async function whyUnresolved(context: GraderContext): Promise<Verdict | null> {
  const service = await context.query.get<{ spec: { clusterIP: string } }>(SERVICE)
  if (!service.ok)
    return service.status === 404
      ? fail('no-service', 'There is no kube-dns Service in kube-system. Create it again.')
      : unanswered(service)
  const address = service.value.spec.clusterIP
  const unreachable = fail(
    'unreachable',
    `w-1 gets no response from the kube-dns Service at ${address}. Check kube-proxy on w-1 and the Service's endpoints.`,
  )
  const dug = await context.query.exec('w-1', ['sh', '-c', DIG, 'dig', address])
  if (!dug.ok) return unanswered(dug)
  const { exitCode, stdout } = dug.value
  if (exitCode === NOT_INSTALLED) {
    const reached = await hasReached(context, 'w-1', `${address}:53`)
    if (!reached.ok) return unanswered(reached)
    return reached.value ? null : unreachable
  }
  if (exitCode !== 0) return unreachable
  if (stdout.includes('.kube-system.svc.')) return null
  return fail(
    'names-unknown',
    `CoreDNS responds to w-1 but cannot resolve its own Service address, ${address}. Check its log and the kubernetes plugin in its Corefile.`,
  )
}

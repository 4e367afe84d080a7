/** Checks the result of `kubeadm init`, by the configuration that kubeadm has stored in the cluster. */
import {
  CONTROL_PLANES,
  isServing,
  isWritable,
} from '../../labs/shared/built-cluster/drill-rules.ts'
import {
  type GraderContext,
  type Verdict,
  counted,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { inCluster } from './looks.ts'

const KUBEADM_CONFIG = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config'
const ETCD_HOSTS = 3

interface ConfigMap {
  readonly data?: { readonly ClusterConfiguration?: string }
}

export function clusterCreated(context: GraderContext): Verdict | Promise<Verdict> {
  const { history, query, topology } = context
  return inCluster(context, async (beganMs) => {
    const unfinished = (why: string) =>
      fail(
        'init-unfinished',
        `The cluster has its certificates, but ${why}. Wait for kubeadm init, or read its error.`,
      )
    const first = CONTROL_PLANES.find((node) => isServing(history, node, beganMs))
    if (!first) return unfinished('no API server is ready')
    const stored = await query.get<ConfigMap>(KUBEADM_CONFIG)
    if (!stored.ok)
      return stored.status === 404
        ? unfinished('kubeadm has not stored its configuration')
        : unanswered(stored)
    const config = stored.value.data?.ClusterConfiguration ?? ''
    const mistake =
      (await wrongEndpoint(context, first, config)) ??
      (topology.etcd === 'external' ? wrongEtcd(config) : null)
    if (mistake) return mistake
    return isWritable(history, beganMs)
      ? pass('The cluster accepts writes through its endpoint lb:6443.')
      : fail(
          'endpoint-silent',
          'An API server is ready, but writes through lb:6443 fail, so no node can join. Check HAProxy on lb-1.',
        )
  })
}

/** The endpoint may have any name that `node` resolves to the address of lb. */
async function wrongEndpoint(
  { history, query }: GraderContext,
  node: string,
  config: string,
): Promise<Verdict | null> {
  const endpoint = /^controlPlaneEndpoint: "?([^\s"]{1,100})/m.exec(config)?.[1]
  const again = 'Run kubeadm reset and create the cluster with the endpoint lb:6443.'
  if (endpoint === undefined)
    return fail(
      'no-endpoint',
      `The cluster has no control plane endpoint, so a second control plane node cannot join. ${again}`,
    )
  const [host = '', port = '6443'] = endpoint.split(':')
  const wrong = (why: string): Verdict =>
    fail('wrong-endpoint', `The cluster's endpoint is ${endpoint}, ${why}. ${again}`)
  if (port !== '6443') return wrong('but the task asks for port 6443')
  if (host === 'lb') return null
  const resolved = await query.exec(node, ['getent', '--', 'ahostsv4', host, 'lb'])
  if (!resolved.ok) return unanswered(resolved)
  const addresses: string[] = resolved.value.stdout.match(/^\S+(?= +STREAM)/gm) ?? []
  const balancer = addresses.pop()
  if (addresses.length === 0) return wrong(`which ${node} cannot resolve`)
  const other = addresses.find((address) => address !== balancer)
  if (other === undefined) return null
  const machine = history.machines().find(({ address }) => address === other)
  return wrong(`which resolves to ${machine?.name ?? other} instead of lb`)
}

function wrongEtcd(config: string): Verdict | null {
  if (!/^ {2}external:/m.test(config))
    return fail(
      'stacked-etcd',
      'kubeadm has started its own etcd. Run kubeadm reset and create the cluster with etcd.external in its configuration.',
    )
  // Only the endpoints of etcd are lists of URLs in this configuration.
  const hosts = new Set(config.match(/^ {4}- https:\/\/\S+/gm)).size
  if (hosts >= ETCD_HOSTS) return null
  return fail(
    'etcd-hosts-missing',
    `The API servers are configured with only ${counted(hosts, 'etcd host')} out of three. Create the cluster again with all three as endpoints.`,
  )
}

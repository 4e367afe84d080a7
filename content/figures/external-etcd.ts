import { type Figure, PORTS, box, machine, structure } from '../../src/site/figures/index.ts'

const nodes = ['cp-1', 'cp-2', 'cp-3']
const hosts = ['etcd-1', 'etcd-2', 'etcd-3']

export const figure: Figure = structure({
  title: 'External etcd: the members run on their own hosts',
  about: `A load balancer sends requests to the API servers on three control plane nodes. etcd runs on three other hosts. Each API server connects to all three members on port ${PORTS.etcdClient}, and the members replicate among themselves.`,
  rows: [
    [box('load balancer')],
    nodes.map((node) => machine(node, ['API server'])),
    hosts.map((host) => machine(host, ['etcd'])),
  ],
  links: [
    ...nodes.map((to) => ({ from: 'load balancer', to, tone: 'ok' as const })),
    // The empty labels widen the gap between the rows, which nine links need.
    ...(['c1', 'c2', 'c3'] as const).flatMap((tone, i) =>
      hosts.map((to) => ({ from: `cp-${i + 1}`, to, tone, label: '' })),
    ),
    { from: 'etcd-1/etcd', to: 'etcd-2/etcd', tone: 'ok', heads: 'both' },
    { from: 'etcd-2/etcd', to: 'etcd-3/etcd', tone: 'ok', heads: 'both' },
  ],
  result: { words: 'Each API server connects to all three members.', tone: 'plain' },
})

import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

const nodes = ['cp-1', 'cp-2', 'cp-3']

export const figure: Figure = structure({
  title: 'Stacked etcd: a member on each control plane node',
  about:
    'A load balancer sends requests to three nodes. Each runs an API server and an etcd member. Each API server talks only to the member on its own node, and the members replicate among themselves.',
  rows: [[box('load balancer')], nodes.map((node) => machine(node, ['API server', 'etcd']))],
  links: [
    ...nodes.map((to) => ({ from: 'load balancer', to, tone: 'ok' as const })),
    ...nodes.map((node) => ({ from: `${node}/API server`, to: `${node}/etcd` })),
    { from: 'cp-1/etcd', to: 'cp-2/etcd', tone: 'ok', heads: 'both' },
    { from: 'cp-2/etcd', to: 'cp-3/etcd', tone: 'ok', heads: 'both' },
  ],
  result: { words: 'Each API server talks only to its local member.', tone: 'plain' },
})

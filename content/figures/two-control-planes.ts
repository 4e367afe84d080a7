import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

const nodes = ['cp-1', 'cp-2']

export const figure: Figure = structure({
  title: 'Two control plane nodes behind a load balancer',
  about:
    'A load balancer sends requests to cp-1 and cp-2. Each runs an API server and an etcd member, and the two members replicate to each other.',
  rows: [
    [box('load balancer')],
    nodes.map((node) =>
      machine(node, ['API server', { name: 'etcd', note: 'full copy of the data' }]),
    ),
  ],
  links: [
    ...nodes.map((to) => ({ from: 'load balancer', to, tone: 'ok' as const })),
    ...nodes.map((node) => ({ from: `${node}/API server`, to: `${node}/etcd` })),
    { from: 'cp-1/etcd', to: 'cp-2/etcd', tone: 'ok', heads: 'both' },
  ],
})

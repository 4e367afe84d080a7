import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

const zones = ['A', 'B', 'C'].map((zone, i) => ({
  name: `zone ${zone}`,
  node: `cp-${i + 1}`,
  workers: `workers in ${zone}`,
}))

export const figure: Figure = structure({
  title: 'The recommended design: one stacked node per zone',
  about:
    'Users and workers reach the API through one DNS name and a redundant load balancer. Each of three zones has workers and one control plane node, which runs an API server, a scheduler, a controller manager and an etcd member.',
  rows: [
    [box('redundant load balancer', { id: 'lb', note: 'one DNS name, checks `/readyz`' })],
    zones.map(({ node }) => machine(node, ['API server', 'scheduler', 'controllers', 'etcd'])),
    zones.map(({ workers }) => box('workers', { id: workers })),
  ],
  links: zones.map(({ node }) => ({ from: 'lb', to: node, tone: 'ok' })),
  groups: zones.map(({ name, node, workers }) => ({ name, around: [node, workers] })),
  result: { words: 'etcd keeps its quorum if any one node or zone fails.', tone: 'ok' },
})

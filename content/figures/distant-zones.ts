import { type Figure, machine, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'Two members in one city, the third far away',
  about:
    'etcd-1 and etcd-2 are in one city, with a fast link between them. etcd-3 is on another continent, so both reach it over a link with high latency.',
  rows: [[machine('etcd-1', ['etcd']), machine('etcd-2', ['etcd'])], [machine('etcd-3', ['etcd'])]],
  links: [
    { from: 'etcd-1/etcd', to: 'etcd-2/etcd', tone: 'ok', heads: 'both', label: 'low latency' },
    { from: 'etcd-1', to: 'etcd-3', tone: 'warn', heads: 'both', label: 'high latency' },
    { from: 'etcd-2', to: 'etcd-3', tone: 'warn', heads: 'both', label: 'high latency' },
  ],
  groups: [
    { name: 'one city', around: ['etcd-1', 'etcd-2'] },
    { name: 'another continent', around: ['etcd-3'] },
  ],
})

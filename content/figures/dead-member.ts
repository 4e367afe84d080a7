import { type Figure, machine, structure } from '../../src/site/figures/index.ts'

const healthy = (id: string) =>
  machine('healthy node', ['API server', { name: 'etcd', note: 'voter' }], { id })

export const figure: Figure = structure({
  title: 'A dead member still counts as a voter',
  about:
    'Two nodes run healthy etcd members. The third has a new, empty disk, so its member and its API server are down. That member is still on the member list: there are three voters, two are up, and quorum is two.',
  rows: [
    [
      healthy('a'),
      healthy('b'),
      machine('disk replaced', [
        { name: 'API server', state: 'down' },
        { name: 'etcd', state: 'down', note: 'voter, no data' },
      ]),
    ],
  ],
  links: [
    { from: 'a/etcd', to: 'b/etcd', tone: 'ok', heads: 'both' },
    { from: 'b/etcd', to: 'disk replaced/etcd', tone: 'bad', heads: 'none' },
  ],
  result: { words: '3 voters, 2 up, quorum is 2: no redundancy left.', tone: 'warn' },
})

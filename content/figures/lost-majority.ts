import { type Figure, machine, structure } from '../../src/site/figures/index.ts'

const lost = ['cp-2', 'cp-3']

export const figure: Figure = structure({
  title: 'One fire takes out two of three members',
  about:
    'cp-2 and cp-3 share a room and are lost with their disks. cp-1, in another room, still runs. Its etcd member has no leader, and its API server is not ready.',
  rows: [
    [
      machine('cp-1', [
        { name: 'API server', state: 'slow', note: 'not ready' },
        { name: 'etcd', state: 'slow', note: 'no leader' },
      ]),
      ...lost.map((node) => machine(node, ['API server', 'etcd'], { down: 'lost' })),
    ],
  ],
  groups: [
    { name: 'room A', around: ['cp-1'] },
    { name: 'room B: fire', around: lost, tone: 'bad' },
  ],
  result: { words: '1 of 3 members: no writes and no membership changes.', tone: 'bad' },
})

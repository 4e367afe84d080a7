import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'A local volume is a directory on one worker',
  about:
    'The StatefulSet Pod db-0 mounts the claim data-db-0, which is bound to a PersistentVolume. The volume’s node affinity names one worker, here w-3, whose disk holds the only copy of the data.',
  rows: [
    [
      box('Pod', { note: '`db-0`' }),
      box('Claim', { note: '`data-db-0`' }),
      box('Volume', { note: 'PersistentVolume', tone: 'lead' }),
    ],
    [
      machine('w-1', [{ name: 'local disk', state: 'standby', note: 'no copy' }]),
      machine('w-2', [{ name: 'local disk', state: 'standby', note: 'no copy' }]),
      machine('w-3', [{ name: 'local disk', state: 'leads', note: 'the only copy' }]),
    ],
  ],
  links: [
    { from: 'Pod', to: 'Claim' },
    { from: 'Claim', to: 'Volume' },
    { from: 'Volume', to: 'w-3', label: 'node affinity', tone: 'lead' },
  ],
})

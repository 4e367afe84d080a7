import { type Figure, sequence } from '../../src/site/figures/index.ts'

export const figure: Figure = sequence({
  title: 'An election is a race for one write',
  about:
    'Two candidates read the same expired Lease, at resourceVersion 41. Each sends an update that names itself as the holder. The API server accepts the first, which changes the version, and rejects the second with 409 Conflict.',
  lanes: { a: 'Candidate A', api: 'API server', b: 'Candidate B' },
  steps: [
    {
      say: 'Both candidates find the Lease expired, at the same `resourceVersion`.',
      draw: [
        { on: ['api'], note: 'Lease expired, version 41' },
        { from: 'api', to: 'a', label: 'read version 41' },
        { from: 'api', to: 'b', label: 'read version 41' },
      ],
    },
    {
      say: 'The first update succeeds, and changes the version.',
      draw: [
        { from: 'a', to: 'api', label: 'holder = A,\nif still version 41', tone: 'lead' },
        { from: 'api', to: 'a', label: 'OK, version 42', tone: 'ok' },
        { on: ['a'], note: 'leader', tone: 'lead' },
      ],
    },
    {
      say: 'The second update is based on a stale version, so it is rejected.',
      draw: [
        { from: 'b', to: 'api', label: 'holder = B,\nif still version 41' },
        { from: 'api', to: 'b', label: '409 Conflict', tone: 'bad' },
        { on: ['b'], note: 'standby', tone: 'idle' },
      ],
    },
  ],
})

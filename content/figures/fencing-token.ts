import { type Figure, sequence } from '../../src/site/figures/index.ts'

export const figure: Figure = sequence({
  title: 'A fencing token stops a stale leader’s write',
  about:
    'The old leader, with token 7, freezes. A new leader takes the Lease and sends token 8 to the storage system, which remembers it. When the old leader resumes and writes with token 7, the storage system rejects the write.',
  lanes: {
    old: 'Old leader\ntoken 7',
    store: 'Storage\nchecks tokens',
    next: 'New leader\ntoken 8',
  },
  steps: [
    {
      say: 'The leader sends its token with every request.',
      draw: [{ from: 'old', to: 'store', label: 'write, token 7', tone: 'ok' }],
    },
    {
      say: 'It freezes. A standby takes over the expired Lease, with a higher token.',
      draw: [
        { on: ['old'], note: 'frozen', tone: 'warn' },
        { on: ['next'], note: 'takes the Lease', tone: 'lead' },
      ],
    },
    {
      say: 'The storage system remembers the highest token it has seen.',
      draw: [
        { from: 'next', to: 'store', label: 'read, token 8', tone: 'ok' },
        { on: ['store'], note: 'highest token: 8' },
      ],
    },
    {
      say: 'The old leader resumes, unaware of the takeover. Its write is rejected.',
      draw: [
        { on: ['old'], note: 'resumes', tone: 'warn' },
        { from: 'old', to: 'store', label: 'write, token 7', tone: 'warn' },
        { from: 'store', to: 'old', label: 'rejected: 7 < 8', tone: 'bad' },
      ],
    },
  ],
})

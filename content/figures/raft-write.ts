import { type Figure, sequence } from '../../src/site/figures/index.ts'

export const figure: Figure = sequence({
  title: 'A write through Raft',
  about:
    'The API server sends a write to its etcd member, which forwards it to the leader. The leader replicates it, and commits it once two of the three members have it on disk. The third member catches up later.',
  lanes: { api: 'API server', one: 'cp-1\nfollower', two: 'cp-2\nleader', three: 'cp-3\nfollower' },
  steps: [
    {
      say: 'Any member accepts a write. A follower forwards it to the leader.',
      draw: [
        { from: 'api', to: 'one', label: 'write' },
        { from: 'one', to: 'two', label: 'forward' },
      ],
    },
    {
      say: 'The leader appends the entry to its log and sends it to both followers.',
      draw: [
        { from: 'two', to: 'one', label: 'append', tone: 'lead' },
        { from: 'two', to: 'three', label: 'append', tone: 'lead' },
      ],
    },
    {
      say: 'A member acknowledges an entry only after it has synced it to disk.',
      draw: [
        { on: ['one', 'two'], note: 'fsync' },
        { from: 'one', to: 'two', label: 'ack' },
      ],
    },
    {
      say: 'Two of three members have it, so the entry is committed. The leader does not wait for the third.',
      draw: [{ on: ['two'], note: 'committed: 2 of 3', tone: 'ok' }],
    },
    {
      say: 'The follower learns of the commit, applies the write and responds. The slowest member catches up later.',
      draw: [
        { from: 'two', to: 'one', label: 'commit', tone: 'ok' },
        { from: 'one', to: 'api', label: 'OK', tone: 'ok' },
        { from: 'three', to: 'two', label: 'late ack', tone: 'idle' },
      ],
    },
  ],
})

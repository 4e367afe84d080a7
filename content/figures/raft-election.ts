import { type Figure, sequence } from '../../src/site/figures/index.ts'

/** etcd's defaults: https://etcd.io/docs/v3.7/tuning/ */
const HEARTBEAT_MS = 100
const ELECTION_TIMEOUT_SECONDS = 1
const silence = `${ELECTION_TIMEOUT_SECONDS} to ${2 * ELECTION_TIMEOUT_SECONDS} s`

export const figure: Figure = sequence({
  title: 'A Raft election: silence, pre-vote, vote',
  about: `The leader on cp-1 sends heartbeats, then crashes. After ${silence} of silence, cp-2 checks in a pre-vote whether it could win. It then starts a new term and requests votes. Its own vote and one from cp-3 are a majority, so it becomes the leader.`,
  lanes: { one: 'cp-1\nold leader', two: 'cp-2', three: 'cp-3' },
  steps: [
    {
      say: `By default, the leader sends each follower a heartbeat every ${HEARTBEAT_MS} ms.`,
      draw: [
        { from: 'one', to: 'two', label: 'heartbeat', tone: 'lead' },
        { from: 'one', to: 'three', tone: 'lead' },
      ],
    },
    {
      say: `The leader crashes. Each follower waits a random ${silence}, so one usually times out first.`,
      draw: [
        { on: ['one'], note: 'crashes', tone: 'bad' },
        { on: ['two'], note: `no heartbeat\nfor ${silence}`, tone: 'warn' },
      ],
    },
    {
      say: 'cp-2 first checks whether it could win. cp-3 agrees only if it has not heard from the leader either.',
      draw: [
        { from: 'two', to: 'three', label: 'pre-vote?' },
        { from: 'three', to: 'two', label: 'yes' },
      ],
    },
    {
      say: 'cp-2 starts a new term and votes for itself. cp-3 votes once per term, and never for a candidate whose log is behind its own.',
      draw: [
        { from: 'two', to: 'three', label: 'vote? (new term)' },
        { from: 'three', to: 'two', label: 'granted' },
      ],
    },
    {
      say: 'Two votes out of three are a majority. cp-2 is the leader, and writes resume.',
      draw: [
        { on: ['two'], note: 'leader:\n2 of 3 votes', tone: 'ok' },
        { from: 'two', to: 'three', label: 'heartbeat', tone: 'lead' },
      ],
    },
  ],
})

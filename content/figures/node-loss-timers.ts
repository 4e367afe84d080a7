import { DEFAULT_TIMERS, type Figure, timeline } from '../../src/site/figures/index.ts'

/** Upstream defaults: how often a kubelet renews its Lease, and the toleration that the API server adds to a Pod. */
const HEARTBEAT_SECONDS = 10
const TOLERATION_SECONDS = 300

const grace = DEFAULT_TIMERS.nodeMonitorGraceSeconds
const evicted = grace + TOLERATION_SECONDS
const [from, to] = [-5 * HEARTBEAT_SECONDS, evicted + 66]

export const figure: Figure = timeline({
  title: 'From dead node to new Pod: the default timers',
  about: `The kubelet sends a heartbeat every ${HEARTBEAT_SECONDS} s. After ${grace} s without one, the node becomes NotReady and is tainted, and its Pod stops getting traffic. The Pod tolerates the taint for ${TOLERATION_SECONDS} s. It is evicted and replaced ${evicted} s after the last heartbeat.`,
  axis: { from, to, every: 60 },
  marks: [
    { at: 0, label: 'last heartbeat', step: 1 },
    { at: evicted, label: 'Pod evicted', step: 4 },
  ],
  lanes: [
    {
      name: 'Node',
      dots: [-4, -3, -2, -1, 0].map((beat) => beat * HEARTBEAT_SECONDS),
      bars: [
        { from, to: 0, label: 'Ready', tone: 'ok', step: 1 },
        { from: 0, to: grace, label: `grace\n${grace} s`, tone: 'warn', step: 2 },
        {
          from: grace,
          to,
          label: 'NotReady,\ntainted `unreachable:NoExecute`',
          tone: 'bad',
          step: 3,
        },
      ],
    },
    {
      name: 'Pod',
      bars: [
        { from, to: 0, label: 'serves', tone: 'ok', step: 1 },
        { from: 0, to: grace, label: 'drops\ntraffic', tone: 'bad', step: 2 },
        {
          from: grace,
          to: evicted,
          label: `removed from its Services,\ntolerates the taint for ${TOLERATION_SECONDS} s`,
          tone: 'warn',
          step: 3,
        },
        { from: evicted, to, label: 'new Pod\nstarts', tone: 'ok', step: 4 },
      ],
    },
  ],
  steps: [
    `The kubelet renews its Lease every ${HEARTBEAT_SECONDS} s, until the node dies.`,
    'During the grace period, Services still send traffic to the dead Pod.',
    'The node controller taints the node and marks its Pods not ready, so Services stop using them.',
    'When the toleration expires, the Pod is deleted and its ReplicaSet creates a replacement.',
  ],
})

/** The agents that run on every worker, and what the seed decides about them. */
import { shuffled } from '../../src/grading/index.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
export const WORKERS = ['w-1', 'w-2'] as const

export interface Agent {
  readonly namespace: string
  /** Name of its DaemonSet, ServiceAccount, ClusterRole, ClusterRoleBinding and FlowSchema. */
  readonly name: string
  /** Tags of its image. Every agent has been upgraded, so that the history of none stands out. */
  readonly previous: string
  readonly current: string
  /** A test installs this version, which floods the API servers. */
  readonly next: string
}

export const AGENTS: readonly Agent[] = [
  { namespace: 'logging', name: 'log-shipper', previous: '3.1.4', current: '3.2.0', next: '3.3.0' },
  {
    namespace: 'monitoring',
    name: 'node-stats',
    previous: '1.8.2',
    current: '1.9.0',
    next: '1.10.0',
  },
  {
    namespace: 'security',
    name: 'pod-scanner',
    previous: '0.14.1',
    current: '0.15.0',
    next: '0.16.0',
  },
]

/** The first level is that of the administrators. */
export const LEVELS = ['global-default', 'workload-low', 'workload-high']

/** No bystander can ask as one of these clients, which would wait behind the agent in their priority level. */
export const SYSTEM_LEVELS = {
  system: 'the kubelets',
  'node-high': 'the nodes’ heartbeats',
  'leader-election': 'the leaders’ Leases',
}

const drawn = (seed: number): readonly Agent[] => shuffled(seed, 'agents', AGENTS)

/** The agent whose current version floods the API servers. */
export const culpritOf = (seed: number): Agent => drawn(seed)[0]!

/** The versions of the agent that flood the API servers. */
export const faultyTags = (seed: number, agent: Agent): string[] =>
  agent === culpritOf(seed) ? [agent.current, agent.next] : [agent.next]

/** The priority level to which the FlowSchema of this release sends the agent. */
export const levelOf = (seed: number, agent: Agent, tag: string): string =>
  LEVELS[tag === agent.next ? 0 : drawn(seed).indexOf(agent)]!

/** An unknown image would give the Pods the status `Simulated`, and a learner would rule them out. */
export const imageOf = (tag: string): string => `halab.dev/shell:${tag}`

export const userOf = (namespace: string, serviceAccount: string): string =>
  `system:serviceaccount:${namespace}:${serviceAccount}`

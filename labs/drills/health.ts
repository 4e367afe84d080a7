/** What must work in the cluster before a drill can begin, and again before it is over. */
import {
  type History,
  type Interval,
  type Timeline,
  allHold,
  apiServerReady,
  appUp,
  componentUp,
  doesNotHold,
  inRotation,
  memberUp,
  nodeCordoned,
  nodeReady,
  overlaps,
  podsReady,
  writesUp,
} from '../../src/grading/index.ts'
import { hasLeader } from '../shared/leaders.ts'
import { BALANCERS, CONTROL_PLANES, WORKERS } from './failures.ts'
import { RECENT_MS } from './limits.ts'

/** Holds while every part of the cluster works, including the standbys. */
export function clusterWorks(history: History): Timeline {
  return allHold(...conditions(history).map(([, fact]) => fact))
}

/** Names the parts of the cluster that were not seen to work in the last few seconds. */
export function notWorking(history: History, now: number): string[] {
  const recent: Interval = { from: now - RECENT_MS, to: now }
  return conditions(history)
    .filter(([, { holding }]) => !holding.some((period) => overlaps(period, recent)))
    .map(([name]) => name)
}

function conditions(history: History): (readonly [name: string, fact: Timeline])[] {
  const runs = (node: string, program: string) =>
    [`${program} on ${node}`, componentUp(history, node, program)] as const
  return [
    ...CONTROL_PLANES.flatMap((node) => [
      [`etcd on ${node}`, memberUp(history, node)] as const,
      [`kube-apiserver on ${node}`, apiServerReady(history, node)] as const,
      runs(node, 'kube-scheduler'),
      runs(node, 'kube-controller-manager'),
      runs(node, 'kubelet'),
    ]),
    ...WORKERS.flatMap((node) => [
      runs(node, 'kubelet'),
      [`a Node ${node} that is Ready and not cordoned`, takesPods(history, node)] as const,
    ]),
    ...BALANCERS.flatMap((node) => [
      runs(node, 'haproxy'),
      runs(node, 'keepalived'),
      [`all three API servers in rotation on ${node}`, reachesAll(history, node)] as const,
    ]),
    ['a scheduler that holds the lease', hasLeader(history, 'kube-scheduler')],
    ['a controller manager that holds the lease', hasLeader(history, 'kube-controller-manager')],
    ['writes through the balancer', writesUp(history)],
    ['two ready Pods of web', podsReady(history, { owner: 'ReplicaSet/web-' }, 2)],
    ['answers from http://lb/', appUp(history, 'web')],
  ]
}

function takesPods(history: History, node: string): Timeline {
  return allHold(nodeReady(history, node), doesNotHold(nodeCordoned(history, node)))
}

function reachesAll(history: History, balancer: string): Timeline {
  return allHold(...CONTROL_PLANES.map((server) => inRotation(history, balancer, server)))
}

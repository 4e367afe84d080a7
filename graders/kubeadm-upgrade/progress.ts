/** When each part of each node got the new version, according to the lab's notes. */
import { TARGET, TOPIC } from '../../labs/kubeadm-upgrade/versions.ts'
import type { History } from '../../src/grading/index.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
export const NODES = [...CONTROL_PLANES, 'w-1', 'w-2'] as const

/** etcd is not among them, because `kubeadm upgrade` may be told to leave it as it is. */
const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const

/** The time of something that has not happened yet. */
export const NEVER = Infinity

const changesOf = (history: History, node: string) =>
  history.notes(TOPIC).filter(({ values }) => values['node'] === node)

/** Since when a part has had the new version. */
export function upgradedMs(history: History, node: string, part: string): number {
  const last = changesOf(history, node).findLast(({ values }) => values['part'] === part)
  return last?.values['version'] === TARGET ? last.ms : NEVER
}

/** When a part first had the new version, even if it was downgraded later. */
export function firstUpgradedMs(history: History, node: string, part: string): number {
  const first = changesOf(history, node).find(
    ({ values }) => values['part'] === part && values['version'] === TARGET,
  )
  return first?.ms ?? NEVER
}

/** When the first static Pod of a node changed its version. */
export function begunMs(history: History, node: string): number {
  return changesOf(history, node).find(({ values }) => values['part'] !== 'kubelet')?.ms ?? NEVER
}

/** Since when the API server, the controller manager and the scheduler of a node have had the new version. */
export function finishedMs(history: History, node: string): number {
  return Math.max(...COMPONENTS.map((part) => upgradedMs(history, node, part)))
}

/** The nodes whose kubelet does not have the new version. */
export function withOldKubelet(history: History): readonly string[] {
  return NODES.filter((node) => upgradedMs(history, node, 'kubelet') === NEVER)
}

/** The lines of evidence about the versions on these nodes. */
export function evidenceOf(history: History, nodes: readonly string[]): readonly number[] {
  return nodes.flatMap((node) => changesOf(history, node).flatMap(({ evidence }) => evidence))
}

/** Compares the node affinity of a PersistentVolume with a Node. */
import type { KubeNode, KubeNodeSelector } from '../../../lib/kube-client/index.ts'

type Operator = (label: string | undefined, values: readonly string[]) => boolean

const OPERATORS = new Map<string, Operator>([
  ['In', (label, values) => values.some((value) => value === label)],
  ['NotIn', (label, values) => values.every((value) => value !== label)],
  ['Exists', (label) => label !== undefined],
  ['DoesNotExist', (label) => label === undefined],
  ['Gt', (label, [value]) => Number(label) > Number(value)],
  ['Lt', (label, [value]) => Number(label) < Number(value)],
])

/** Like the real kubelet, this looks only at the Node's labels, and not at `matchFields`. */
export function allowsNode({ nodeSelectorTerms }: KubeNodeSelector, node: KubeNode): boolean {
  const labels = new Map(Object.entries(node.metadata?.labels ?? {}))
  return nodeSelectorTerms.some(({ matchExpressions = [] }) =>
    matchExpressions.every(({ key, operator, values = [] }) =>
      OPERATORS.get(operator)?.(labels.get(key), values),
    ),
  )
}

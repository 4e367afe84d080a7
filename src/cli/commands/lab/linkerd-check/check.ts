/** What a check is, and how it finds the objects that it looks at. */
import type { Cluster, Found } from './cluster.ts'

export const NAMESPACE = 'linkerd'

export interface Check {
  readonly category: string
  readonly description: string
  /** Anchor at linkerd.io/2/checks, where the solution is explained. */
  readonly anchor: string
  /** `fatal`: if this check fails, no other check follows. */
  readonly severity: 'fatal' | 'error' | 'warning'
  /** Returns what is wrong, null if nothing is, or undefined if the check does not apply to this installation. */
  readonly ask: (cluster: Cluster) => string | null | undefined
}

export const ofKind = ({ objects }: Cluster, kind: string): Found[] =>
  objects.filter((each) => each.kind === kind)
export const named = (cluster: Cluster, kind: string, name: string): Found | undefined =>
  ofKind(cluster, kind).find(({ metadata }) => metadata.name === name)

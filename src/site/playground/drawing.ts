/** Draws the cluster of a choice, with the parts of the lessons' figures. Pure. */
import { type Choice, survivalOf, zoneOf } from '../../wire/playground/index.ts'
import { type Cell, box, machine } from '../figures/grid.ts'
import type { Link } from '../figures/links.ts'
import type { Figure } from '../figures/shape.ts'
import { structure } from '../figures/structure.ts'

/** More machines than this in a row leave no room for "API server". */
const ROOMY = 3

export function drawingOf(choice: Choice): Figure {
  const named = (prefix: string, length: number): string[] =>
    Array.from({ length }, (_, i) => `${prefix}-${i + 1}`)
  const isStacked = choice.etcd === 'stacked'
  const balancers = named('lb', choice.balancers)
  const planes = named('cp', choice.controlPlanes)
  const members = named('etcd', isStacked ? 0 : choice.members)
  const workers = named('w', choice.workers)
  const zone = (node: string): string[] => (choice.zones > 1 ? [zoneOf(node, choice)] : [])
  const plain = (node: string, ...notes: string[]): Cell =>
    box(node, { note: [...notes, ...zone(node)].join('\n') })
  const parts = [planes.length > ROOMY ? 'API' : 'API server', ...(isStacked ? ['etcd'] : [])]
  const rows = [
    workers.map((node) => plain(node)),
    balancers.map((node, i) => plain(node, i === 0 ? 'load balancer' : 'standby')),
    planes.map((id) => machine([id, ...zone(id)].join('\n'), parts, { id })),
    members.map((node) => plain(node)),
  ]
  const peers = isStacked ? planes.map((node) => `${node}/etcd`) : []
  const links = [
    ...workers.map((from): Link => ({ from, to: 'lb-1' })),
    ...planes.map((to): Link => ({ from: 'lb-1', to, tone: 'ok' })),
    ...balancers.slice(1).map((to): Link => ({ from: 'lb-1', to, tone: 'idle' })),
    ...peers.slice(1).map((to, i): Link => ({ from: peers[i] ?? '', to, tone: 'ok' })),
    ...planes.flatMap((from) => members.map((to): Link => ({ from, to }))),
  ]
  const kinds = [
    ['Workers', workers],
    ['Load balancers', balancers],
    [isStacked ? 'Control planes, each with an etcd member' : 'Control planes', planes],
    ['etcd members', members],
  ] as const
  const about = kinds
    .filter(([, nodes]) => nodes.length > 0)
    .map(
      ([kind, nodes]) => `${kind}: ${nodes.map((n) => [n, ...zone(n)].join(' in ')).join(', ')}.`,
    )
  const words = `etcd needs ${survivalOf(choice).quorum} of ${choice.members} for a quorum`
  return structure({
    title: 'Machines',
    about: about.join(' '),
    rows: rows.filter((row) => row.length > 0),
    links: links.map((link) => ({ ...link, heads: 'none' })),
    result: { words, tone: 'plain' },
  })
}

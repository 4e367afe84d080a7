/** Places the boxes and machines of a structure in rows. */
import { type Component, type MachineWords, machineCard } from './machine.ts'
import { type BoxWords, boxCard } from './parts.ts'
import { type Area, type Shape, WIDTH } from './shape.ts'

interface Placement {
  /** What links call it. Default: its name. */
  readonly id?: string
  /** Its share of the row's width. Default: 1. */
  readonly span?: number
}
/** Null leaves a column empty. */
export type Cell = (Placement & ((BoxWords & { readonly name: string }) | MachineWords)) | null

export interface Placed extends Area {
  readonly id: string
  readonly row: number
  readonly shape: Shape
  offsetOf(component: string): number | undefined
}

export interface Spacing {
  readonly margin: number
  readonly top: number
  between(row: number): number
  below(row: number): number
}

/** A box that has a row to itself is not stretched over the whole figure. */
const LONE_WIDTH = 230

export const box = (name: string, more: Omit<BoxWords, 'name'> & Placement = {}): Cell => ({
  name,
  ...more,
})

export function machine(
  name: string,
  components: readonly (string | Component)[],
  more: Pick<MachineWords, 'down'> & Placement = {},
): Cell {
  const named = components.map((each) => (typeof each === 'string' ? { name: each } : each))
  return { name, components: named, ...more }
}

export function placed(rows: readonly (readonly Cell[])[], spacing: Spacing): readonly Placed[] {
  let y = spacing.top
  return rows.flatMap((cells, row) => {
    const gap = spacing.between(row)
    const isLone = cells.length === 1 && cells[0]?.span === undefined
    const room = isLone ? LONE_WIDTH : WIDTH - 2 * spacing.margin
    const column = (room + gap) / cells.reduce((sum, cell) => sum + (cell?.span ?? 1), 0)
    let x = (WIDTH - room) / 2
    const cards = cells.flatMap((cell) => {
      const [left, width] = [x, column * (cell?.span ?? 1) - gap]
      x += width + gap
      return cell ? [{ id: cell.id ?? cell.name, x: left, width, card: cardOf(cell, width) }] : []
    })
    const [top, height] = [y, Math.max(...cards.map(({ card }) => card.height))]
    y += height + spacing.below(row)
    return cards.map(({ id, card, ...span }) => {
      const area = { ...span, y: top, height }
      return { ...area, id, row, shape: card.at(area), offsetOf: card.offsetOf }
    })
  })
}

const cardOf = (cell: NonNullable<Cell>, width: number) =>
  'components' in cell
    ? machineCard(cell, width)
    : { ...boxCard(cell, width), offsetOf: (): undefined => undefined }

/** A figure of what exists and what talks to what: rows of boxes and machines, with links between them. */
import { type Cell, type Placed, placed } from './grid.ts'
import { type Link, drawLinks, idOf } from './links.ts'
import { type Figure, type Shape, WIDTH, shape } from './shape.ts'
import { text } from './text.ts'
import { PAINT, type Tone } from './tones.ts'

/** An outline around boxes that belong together, such as a zone. Its name stands below them. */
interface Group {
  readonly name: string
  readonly around: readonly string[]
  readonly tone?: Tone
}

interface Structure {
  readonly title: string
  readonly about: string
  readonly rows: readonly (readonly Cell[])[]
  readonly links?: readonly Link[]
  readonly groups?: readonly Group[]
  readonly steps?: readonly string[]
  /** One line below the drawing, such as the state of the quorum. */
  readonly result?: { readonly words: string; readonly tone: Tone }
}

const GROUP_MARGIN = 5
const GROUP_FOOT = 21

export function structure(given: Structure): Figure {
  const { title, about, rows, links = [], groups = [], steps = [], result } = given
  const ids = rows.map((cells) => cells.flatMap((cell) => (cell ? (cell.id ?? cell.name) : [])))
  const rowOf = (end: string): number => ids.findIndex((row) => row.includes(idOf(end, ids.flat())))
  const hasWords = ({ label, step }: Link): boolean => label !== undefined || step !== undefined
  const within = (row: number) => links.filter((l) => rowOf(l.from) === row && rowOf(l.to) === row)
  const leaving = (row: number) =>
    links.filter(
      (l) =>
        rowOf(l.from) + rowOf(l.to) === 2 * row + 1 &&
        [l.from, l.to].some((end) => rowOf(end) === row),
    )
  const foot = (row: number): number =>
    groups.some(({ around }) => Math.max(...around.map(rowOf)) === row) ? GROUP_FOOT : 0
  const margin = groups.length > 0 ? GROUP_MARGIN + 1 : 1
  const boxes = placed(rows, {
    margin,
    top: margin,
    between: (row) => (within(row).some(hasWords) ? 84 : within(row).length > 0 ? 22 : 16),
    below: (row) => foot(row) + (leaving(row).some(hasWords) ? 56 : links.length > 0 ? 34 : 14),
  })
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + foot(rows.length - 1) + 2
  const style = {
    weight: 'bold',
    anchor: 'middle',
    fill: PAINT[result?.tone ?? 'plain'].text,
  } as const
  const last = text(result?.words ?? '', WIDTH, style)
  const shapes = [
    ...groups.map((group) => outline(group, boxes)),
    ...boxes.map((box) => box.shape),
    ...drawLinks(links, boxes),
    last.at({ x: WIDTH / 2, y: bottom + 7 }),
  ]
  return {
    title,
    about,
    steps,
    width: WIDTH,
    height: bottom + (result ? last.height + 9 : 0),
    shapes,
  }
}

function outline({ name, around, tone = 'idle' }: Group, boxes: readonly Placed[]): Shape {
  const inside = boxes.filter(({ id }) => around.includes(id))
  if (inside.length !== around.length)
    throw new Error(`The group ${name} names a box that the figure does not have.`)
  const x = Math.min(...inside.map((box) => box.x)) - GROUP_MARGIN
  const y = Math.min(...inside.map((box) => box.y)) - GROUP_MARGIN
  const width = Math.max(...inside.map((box) => box.x + box.width)) + GROUP_MARGIN - x
  const height = Math.max(...inside.map((box) => box.y + box.height)) + GROUP_FOOT - y
  const { line, text: fill } = PAINT[tone]
  const stroke = { fill: 'none', stroke: line, 'stroke-dasharray': '3 3' }
  return shape(
    'g',
    {},
    shape('rect', { x, y, width, height, rx: 12, ...stroke }),
    text(name, Infinity, { size: 11.5, fill }).at({ x: x + 8, y: y + height - 18 }),
  )
}

/** Routes the links of a structure: straight within a row, and in the map's curves between rows. */
import type { Placed } from './grid.ts'
import { type Heads, type Route, arrow, arrowLabel, cross, patch, stepNumber } from './parts.ts'
import { type Point, type Shape, inStep } from './shape.ts'
import type { Tone } from './tones.ts'

export interface Link {
  /** The id of a box or a machine. `cp-1/etcd` is a component, which matters within a row or a machine. */
  readonly from: string
  readonly to: string
  readonly label?: string
  /** A `bad` link is drawn as cut. */
  readonly tone?: Tone
  readonly heads?: Heads
  /** The step in which it appears, from 1. The first link of a step shows the number. */
  readonly step?: number
}

const LABEL_ROOM = 118
/** The distance between links that leave the same edge. */
const FAN = 26

export function drawLinks(links: readonly Link[], boxes: readonly Placed[]): readonly Shape[] {
  const drawn = links.map((link) => {
    const route = routeOf(link, links, boxes)
    const isFirst = links.find(({ step }) => step === link.step) === link
    return {
      line: inStep(link.step, [arrow(route, link.tone, link.heads)]),
      words: inStep(link.step, wordsOn(route, link, isFirst ? link.step : undefined)),
    }
  })
  return [...drawn.map(({ line }) => line), ...drawn.map(({ words }) => words)]
}

export const idOf = (end: string, ids: readonly string[]): string =>
  ids.includes(end) ? end : end.slice(0, end.lastIndexOf('/'))

function endOf(end: string, boxes: readonly Placed[]): Placed & { readonly level?: number } {
  const ids = boxes.map(({ id }) => id)
  const box = boxes.find(({ id }) => id === idOf(end, ids))
  if (box?.id === end) return box
  const offset = box?.offsetOf(end.slice(box.id.length + 1))
  if (!box || offset === undefined)
    throw new Error(`A link names ${end}, but the figure has only ${ids.join(', ')}.`)
  return { ...box, level: box.y + offset }
}

function routeOf(link: Link, links: readonly Link[], boxes: readonly Placed[]): Route {
  const [from, to] = [endOf(link.from, boxes), endOf(link.to, boxes)]
  const middle = from.y + from.height / 2
  if (from.id === to.id) {
    const [x, a, b] = [from.x + from.width - 24, from.level ?? middle, to.level ?? middle]
    return [{ x, y: a }, { x: x + 21, y: a }, { x: x + 21, y: b }, { x, y: b }] // prettier-ignore
  }
  if (from.row === to.row) {
    const y = from.level ?? to.level ?? middle
    const side = (own: Placed, other: Placed): number => own.x + (own.x < other.x ? own.width : 0)
    return [{ x: side(from, to), y }, { x: side(to, from), y: to.level ?? y }] // prettier-ignore
  }
  const [start, end] = [portOf(link, from, to, links, boxes), portOf(link, to, from, links, boxes)]
  // Each end runs straight for a while, so that an arrowhead sits on its line.
  const reach = 0.8 * (end.y - start.y)
  return [start, { x: start.x, y: start.y + reach }, { x: end.x, y: end.y - reach }, end]
}

/** Where a link meets the top or bottom of a box. The links of one edge fan out in the order of their far ends. */
function portOf(
  link: Link,
  own: Placed,
  other: Placed,
  links: readonly Link[],
  boxes: readonly Placed[],
): Point {
  const centre = ({ x, width }: Placed): number => x + width / 2
  const side = Math.sign(other.row - own.row)
  const sharing = links
    .flatMap((each) => {
      const ends = [endOf(each.from, boxes), endOf(each.to, boxes)]
      const far = ends.some(({ id }) => id === own.id) && ends.find(({ id }) => id !== own.id)
      return far && Math.sign(far.row - own.row) === side ? [{ each, x: centre(far) }] : []
    })
    .sort((a, b) => a.x - b.x)
  const y = side > 0 ? own.y + own.height : own.y
  const isAbove = ({ x }: { x: number }): boolean => x > own.x + 12 && x < own.x + own.width - 12
  // Below or above a wider box, links go straight.
  const isApart = new Set(sharing.map(({ x }) => x)).size === sharing.length
  if (own.width > other.width && isApart && sharing.every(isAbove)) return { x: centre(other), y }
  const place = sharing.findIndex(({ each }) => each === link) - (sharing.length - 1) / 2
  const fan = isApart ? Math.min(FAN, own.width / sharing.length) : own.width / sharing.length
  return { x: centre(own) + place * fan, y }
}

function wordsOn(route: Route, { label = '', tone }: Link, step: number | undefined): Shape[] {
  const [start, end] = [route[0], route.at(-1) ?? route[0]]
  const at = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }
  const isLevel = route.length === 2
  const words = arrowLabel(label, isLevel ? Math.abs(end.x - start.x) - 6 : LABEL_ROOM, tone)
  const sign = (point: Point): Shape[] =>
    step === undefined ? (tone === 'bad' ? [cross(point)] : []) : [stepNumber(step, point)]
  if (isLevel) return [patch(words, { ...at, y: at.y - words.height / 2 - 8 }), ...sign(at)]
  return [patch(words, at), ...sign({ ...at, x: at.x - (label ? words.width / 2 + 12 : 0) })]
}

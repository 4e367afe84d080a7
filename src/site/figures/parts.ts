/** What every kind of figure is made of: boxes, arrows, and the numbers of steps. */
import { type Area, type Point, type Shape, pathOf, shape } from './shape.ts'
import { type TextBlock, text } from './text.ts'
import { PAINT, type Tone } from './tones.ts'

/** Something whose height is known before its place is. It may be drawn higher, to match its neighbours. */
export interface Card {
  readonly height: number
  at(area: Area): Shape
}

export interface BoxWords {
  readonly name?: string | undefined
  readonly note?: string | undefined
  readonly tone?: Tone | undefined
}

const PADDING = 7

export function frame(area: Area, tone: Tone, rx = 9): Shape {
  const { fill, line, dashes } = PAINT[tone]
  const stroke = { stroke: line, 'stroke-width': 1.3, 'stroke-dasharray': dashes }
  return shape('rect', { ...area, rx, fill, ...stroke })
}

/** A box with a name in bold, and a note below it. Both wrap. */
export function boxCard({ name = '', note = '', tone = 'plain' }: BoxWords, width: number): Card {
  const [room, anchor] = [width - 2 * PADDING, 'middle'] as const
  const head = text(name, room, { size: 12.5, weight: 'bold', fill: PAINT[tone].text, anchor })
  const body = text(note, room, { anchor })
  const inner = head.height + body.height
  return {
    height: inner + 2 * PADDING,
    at(area) {
      const [x, y] = [area.x + area.width / 2, area.y + (area.height - inner) / 2]
      const words = [head.at({ x, y }), body.at({ x, y: y + head.height })]
      return shape('g', { 'data-box': '' }, frame(area, tone), ...words)
    },
  }
}

/** Straight, or a Bézier curve with two control points. */
export type Route = readonly [Point, Point] | readonly [Point, Point, Point, Point]
export type Heads = 'none' | 'end' | 'both'

export function arrow(route: Route, tone: Tone = 'plain', heads: Heads = 'end'): Shape {
  const { line, dashes } = PAINT[tone]
  const [first, ...rest] = route
  const d = pathOf('M', first.x, first.y, rest.length > 1 ? 'C' : 'L', ...rest.flatMap(coordinates))
  const stroke = { fill: 'none', stroke: line, 'stroke-width': 1.7, 'stroke-dasharray': dashes }
  const ends = { none: [], end: [route.toReversed()], both: [route.toReversed(), route] }[heads]
  const tips = ends.map(([tip = first, from = first]) => head(tip, from, line))
  return shape('g', {}, shape('path', { d, ...stroke }), ...tips)
}

const coordinates = ({ x, y }: Point): number[] => [x, y]

/** Arrowheads are paths and not markers, whose ids would collide between the figures of a page. */
function head(tip: Point, from: Point, fill: string): Shape {
  const angle = Math.atan2(from.y - tip.y, from.x - tip.x)
  const corners = [angle - 0.48, angle + 0.48].flatMap((a) => [
    tip.x + 8 * Math.cos(a),
    tip.y + 8 * Math.sin(a),
  ])
  return shape('path', { d: pathOf('M', tip.x, tip.y, 'L', ...corners, 'Z'), fill })
}

/** Marks the place where a message is lost or a link is cut. */
export function cross({ x, y }: Point, size = 5): Shape {
  const [near, across] = [-size, 2 * size]
  const d = pathOf(
    'M',
    x + near,
    y + near,
    'l',
    across,
    across,
    'm',
    0,
    -across,
    'l',
    -across,
    across,
  )
  return shape('path', {
    d,
    stroke: PAINT.bad.line,
    'stroke-width': 2.2,
    'stroke-linecap': 'round',
  })
}

export function stepNumber(step: number, { x, y }: Point): Shape {
  const style = { size: 11, weight: 'bold', fill: 'var(--panel)', anchor: 'middle' } as const
  const disc = shape('circle', { cx: x, cy: y, r: 8.5, fill: 'var(--acct)' })
  return shape('g', {}, disc, text(String(step), Infinity, style).at({ x, y: y - 7 }))
}

/** Centred text on a patch of background, which hides the lines behind it. */
export function patch(label: TextBlock, { x, y }: Point): Shape {
  const [width, height] = [label.width + 6, label.height]
  const area = { x: x - width / 2, y: y - height / 2, width, height }
  const ground = shape('rect', { ...area, rx: 4, fill: 'var(--bg)' })
  return shape('g', {}, ...(height > 0 ? [ground, label.at({ x, y: area.y })] : []))
}

/** The words on an arrow, in its colour. */
export const arrowLabel = (words: string, room: number, tone: Tone = 'plain'): TextBlock =>
  text(words, room, { fill: PAINT[tone].text, anchor: 'middle' })

/** A figure of how long things take: lanes of bars on one axis of time, as on the lab's timeline. */
import { frame, patch } from './parts.ts'
import { type Figure, type Shape, WIDTH, inStep, pathOf, shape } from './shape.ts'
import { text } from './text.ts'
import { PAINT, type Tone } from './tones.ts'

interface Bar {
  readonly from: number
  readonly to: number
  /** It must fit into the bar, on at most two lines. */
  readonly label?: string
  readonly tone?: Tone
  /** The step in which it appears, from 1. */
  readonly step?: number
}

interface Lane {
  readonly name: string
  readonly bars: readonly Bar[]
  /** Moments that get a dot above the bars, such as renewals. */
  readonly dots?: readonly number[]
}

/** A line across all lanes. */
interface Mark {
  readonly at: number
  readonly label: string
  readonly tone?: Tone
  readonly step?: number
}

interface Timeline {
  readonly title: string
  readonly about: string
  /** `every` is the distance between the numbers on the axis. Leave it out if only the order matters. */
  readonly axis: {
    readonly from: number
    readonly to: number
    readonly every?: number
    readonly unit?: string
  }
  readonly lanes: readonly Lane[]
  readonly marks?: readonly Mark[]
  readonly steps?: readonly string[]
}

type Scale = (time: number) => number

export function timeline({ title, about, axis, lanes, marks = [], steps = [] }: Timeline): Figure {
  const xOf: Scale = (time) => 1 + ((time - axis.from) / (axis.to - axis.from)) * (WIDTH - 2)
  const labels = marks.map((mark) => markLabel(mark, xOf))
  const top = Math.max(0, ...labels.map(({ words }) => words.height + 4))
  let y = top
  const drawn = lanes.map((lane) => {
    const { height, name, bars } = drawLane(lane, xOf, y)
    y += height
    return { name, bars }
  })
  const lines = marks.map(({ at, tone = 'bad', step }, i) => {
    const d = pathOf('M', xOf(at), top - 2, 'V', y + 4)
    const line = shape('path', { d, stroke: PAINT[tone].line, 'stroke-width': 1.5 })
    const label = labels[i]
    return inStep(step, label ? [line, label.words.at({ x: label.x, y: 0 })] : [line])
  })
  const shapes = [
    ...lines,
    ...drawn.flatMap(({ name, bars }) => [name, ...bars]),
    drawAxis(axis, xOf, y + 4),
  ]
  return { title, about, steps, width: WIDTH, height: y + 26, shapes }
}

function markLabel({ at, label, tone = 'bad' }: Mark, xOf: Scale) {
  const words = text(label, 100, { weight: 'bold', fill: PAINT[tone].text, anchor: 'middle' })
  return { words, x: inside(xOf(at), words.width) }
}

/** Moves the middle of a text so that the text stays in the figure. */
const inside = (x: number, width: number): number =>
  Math.min(Math.max(x, width / 2 + 1), WIDTH - width / 2 - 1)

function drawLane({ name, bars, dots = [] }: Lane, xOf: Scale, top: number) {
  const title = text(name, WIDTH - 6, { weight: 'bold', anchor: 'middle' })
  const labelled = bars.map((bar) => {
    const width = xOf(bar.to) - xOf(bar.from)
    const style = { size: 11.5, fill: PAINT[bar.tone ?? 'plain'].text, anchor: 'middle' } as const
    return { ...bar, width, words: text(bar.label ?? '', width - 4, style) }
  })
  const y = top + title.height + (dots.length > 0 ? 14 : 5)
  const height = Math.max(22, ...labelled.map(({ words }) => words.height + 6))
  const drawn = labelled.map(({ from, width, words, tone = 'plain', step }) => {
    const middle = { x: xOf(from) + width / 2, y: y + (height - words.height) / 2 }
    const bar = frame({ x: xOf(from), y, width, height }, tone, 5)
    return inStep(step, [shape('g', { 'data-box': '' }, bar, words.at(middle))])
  })
  const points = dots.map((at) =>
    shape('circle', { cx: xOf(at), cy: y - 6, r: 3, fill: 'var(--acc)' }),
  )
  return {
    height: y + height + 6 - top,
    name: patch(title, { x: title.width / 2 + 3, y: top + 2 + title.height / 2 }),
    bars: [...drawn, ...points],
  }
}

function drawAxis({ from, to, every, unit = 's' }: Timeline['axis'], xOf: Scale, y: number): Shape {
  const stroke = { stroke: 'var(--line-strong)' }
  const style = { size: 11.5, fill: 'var(--mute)', anchor: 'middle' } as const
  const number = (at: number, label: string): Shape => {
    const words = text(label, Infinity, style)
    return words.at({ x: inside(xOf(at), words.width), y: y + 5 })
  }
  const ticks: Shape[] = every === undefined ? [number(to, 'time →')] : []
  if (every !== undefined)
    for (let at = Math.ceil(from / every) * every; at <= to; at += every)
      ticks.push(
        shape('path', { d: pathOf('M', xOf(at), y, 'v 4'), ...stroke }),
        number(at, `${at + 0} ${unit}`),
      )
  return shape('g', {}, shape('path', { d: pathOf('M', 0, y, 'H', WIDTH), ...stroke }), ...ticks)
}

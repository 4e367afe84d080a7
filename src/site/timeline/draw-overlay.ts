/** Draws over the lanes: faults and verdicts, highlighted evidence, the measured time, and the time cursor. */
import { duration } from '../../lib/duration.ts'
import { AXIS_PX, FONT, MONO, round } from './shapes.ts'
import { type Place, clockTime, xOf } from './view.ts'
import type { Measured, Scene } from './scene.ts'

export function drawMarks(
  context: CanvasRenderingContext2D,
  scene: Scene,
  place: Place,
  bottom: number,
): void {
  const { timeline, view, theme } = scene
  const labels: Label[] = []
  for (const { ms, kind, words } of timeline.marks) {
    const x = xOf(ms, view, place)
    if (x < place.left - 1 || x > place.left + place.width + 6) continue
    const colour = theme(kind === 'fault' ? 'bad' : kind === 'pass' ? 'ok' : 'mute')
    context.fillStyle = colour
    if (kind === 'pass') {
      context.beginPath()
      context.moveTo(x, bottom + 1)
      context.lineTo(x + 5, bottom + 6)
      context.lineTo(x, bottom + 11)
      context.lineTo(x - 5, bottom + 6)
      context.fill()
      context.globalAlpha = 0.35
      context.fillRect(x - 0.5, AXIS_PX - 8, 1, bottom - AXIS_PX + 8)
      context.globalAlpha = 1
      continue
    }
    context.fillRect(x - 0.75, AXIS_PX - 12, kind === 'fault' ? 1.6 : 1, bottom - AXIS_PX + 12)
    labels.push({ x, text: kind === 'lab' ? `lab ${words}` : words, isFault: kind === 'fault' })
  }
  drawLabels(context, labels, scene, place)
}

interface Label {
  readonly x: number
  readonly text: string
  readonly isFault: boolean
}

/**
 * Leaves out labels that would overlap, and counts the faults among them in the label that hides them. Faults come first,
 * so that a red line never seems to have another mark's label.
 */
function drawLabels(
  context: CanvasRenderingContext2D,
  labels: readonly Label[],
  { theme }: Scene,
  place: Place,
): void {
  context.font = `650 ${FONT}`
  const taken: (Label & { from: number; to: number; more: number })[] = []
  for (const label of labels.toSorted((a, b) => +b.isFault - +a.isFault)) {
    const { x, text, isFault } = label
    const room = context.measureText(isFault ? `${text} +9` : text).width
    // On a narrow screen, a long label fits on neither side of its line. It must still show its beginning.
    const from =
      x + 5 + room > place.left + place.width ? Math.max(place.left, x - 5 - room) : x + 5
    const to = from + room + 8
    const hiding = taken.find((other) => from < other.to && other.from < to)
    if (!hiding) taken.push({ ...label, from, to, more: 0 })
    else if (isFault) hiding.more += 1
  }
  for (const { text, isFault, from, more } of taken) {
    context.fillStyle = theme(isFault ? 'badt' : 'mute')
    context.fillText(more > 0 ? `${text} +${more}` : text, from, AXIS_PX - 11)
  }
}

export function drawLit(
  context: CanvasRenderingContext2D,
  { lit, view, theme }: Scene,
  place: Place,
  bottom: number,
): void {
  context.fillStyle = theme('acc')
  for (const ms of lit) {
    const x = xOf(ms, view, place)
    context.globalAlpha = 0.5
    context.fillRect(x - 0.75, AXIS_PX, 1.5, bottom - AXIS_PX)
    context.globalAlpha = 1
    context.beginPath()
    context.arc(x, AXIS_PX - 2, 3.5, 0, 7)
    context.fill()
  }
}

export function drawMeasure(
  context: CanvasRenderingContext2D,
  { from, to, predicted }: Measured,
  { view, theme }: Scene,
  place: Place,
  bottom: number,
): void {
  const [a, b] = [xOf(from, view, place), xOf(to, view, place)].sort((x, y) => x - y) as [
    number,
    number,
  ]
  const y = bottom + 6
  context.fillStyle = theme('accs')
  context.globalAlpha = 0.45
  context.fillRect(a, AXIS_PX - 4, b - a, bottom - AXIS_PX + 4)
  context.globalAlpha = 1
  context.strokeStyle = theme('acc')
  context.lineWidth = 1.8
  context.beginPath()
  for (const [x0, y0, x1, y1] of [
    [a, y, b, y],
    [a, y - 4, a, y + 4],
    [b, y - 4, b, y + 4],
  ] as const) {
    context.moveTo(x0, y0)
    context.lineTo(x1, y1)
  }
  context.stroke()
  const expected = predicted === undefined ? '' : `; you predicted ${predicted}`
  const words = duration(Math.abs(to - from)) + expected
  context.font = `680 ${FONT}`
  const room = context.measureText(words).width + 10
  const middle = Math.min(
    Math.max((a + b) / 2, place.left + room / 2),
    place.left + place.width - room / 2,
  )
  context.fillStyle = theme('bg')
  context.fillRect(middle - room / 2, y + 4, room, 14)
  context.fillStyle = theme('acct')
  context.textAlign = 'center'
  context.fillText(words, middle, y + 11)
  context.textAlign = 'left'
}

/** Opacity of the layer that covers the future of a recording. */
const FUTURE_ALPHA = 0.62

export function drawPlayhead(
  context: CanvasRenderingContext2D,
  ms: number,
  { view, theme, width, hidesFuture }: Scene,
  place: Place,
  bottom: number,
): void {
  const x = Math.max(xOf(ms, view, place), place.left)
  context.globalAlpha = hidesFuture ? 1 : FUTURE_ALPHA
  context.fillStyle = theme('bg')
  context.fillRect(x, 0, width - x, bottom + 14)
  context.globalAlpha = 1
  context.fillStyle = theme('acc')
  context.fillRect(x - 1, AXIS_PX - 8, 2, bottom - AXIS_PX + 8)
  context.beginPath()
  context.arc(x, AXIS_PX - 8, 4.5, 0, 7)
  context.fill()
}

export function drawCursor(
  context: CanvasRenderingContext2D,
  ms: number,
  { view, theme, timeline }: Scene,
  place: Place,
  bottom: number,
): void {
  const x = xOf(ms, view, place)
  context.fillStyle = theme('ink')
  context.fillRect(x - 0.5, 16, 1, bottom - 16)
  const words = clockTime(ms, timeline.startedAt, true)
  context.font = `600 ${MONO}`
  const room = context.measureText(words).width + 8
  const at = Math.min(Math.max(x - room / 2, place.left), place.left + place.width - room)
  context.fillStyle = theme('ink')
  round(context, at, 1, room, 15)
  context.fill()
  context.fillStyle = theme('bg')
  context.fillText(words, at + 4, 8.5)
}

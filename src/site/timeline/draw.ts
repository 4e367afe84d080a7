/** Draws the timeline: only what is visible, and only from the data in the scene. */
import { duration } from '../../lib/duration.ts'
import { type Lane, type Span, type Tone, firstEndingAfter } from './lanes.ts'
import { drawCursor, drawLit, drawMarks, drawMeasure, drawPlayhead } from './draw-overlay.ts'
import {
  AXIS_PX,
  FONT,
  MONO,
  type Theme,
  fillHatched,
  fillTeeth,
  fitting,
  round,
} from './shapes.ts'
import { type Place, type View, clockTime, ticks, xOf } from './view.ts'
import type { Scene } from './scene.ts'
import { slowWords } from './words.ts'

const LANE_PX = 27
const BAR_PX = 19
const STRIPE_PX = 6
const FOOT_PX = 24
const NARROW_PX = 520
/** Width in pixels of a time such as `14:02:19`, which is written beside its line. */
const TIME_PX = 62

export const heightOf = (lanes: readonly Lane[]): number =>
  AXIS_PX + lanes.reduce((sum, lane) => sum + laneHeight(lane), 0) + FOOT_PX

const laneHeight = ({ rows }: Lane): number =>
  rows.length > 1 ? Math.max(LANE_PX, rows.length * STRIPE_PX + 10) : LANE_PX

export function placeOf(width: number): Place {
  const left = width < NARROW_PX ? 92 : 136
  return { left, width: Math.max(40, width - left - 14) }
}

export function draw(context: CanvasRenderingContext2D, scene: Scene): void {
  const { timeline, view, width, height, theme } = scene
  const place = placeOf(width)
  /** x coordinate at which the visible part of the lanes begins. */
  const edge = Math.max(place.left, xOf(timeline.begins, view, place))
  context.clearRect(0, 0, width, height)
  context.textBaseline = 'middle'
  const { lanes } = timeline
  drawTicks(context, scene, place)
  let y = AXIS_PX
  for (const lane of lanes) {
    drawTitle(context, lane.title, y + BAR_PX / 2, place, theme)
    context.save()
    context.beginPath()
    context.rect(edge, 0, place.left + place.width - edge, height)
    context.clip()
    if (lane.rows.length === 1) drawBar(context, lane, y, { view, place, theme, edge })
    else drawStripes(context, lane, y, { view, place, theme, edge })
    for (const { from, to } of timeline.gaps(lane)) {
      const box = boxOf(from, Math.min(to, timeline.seen), view, place)
      if (box) fillHatched(context, box.x, y, box.width, laneHeight(lane) - 8, theme)
    }
    for (const { from, to } of timeline.boots) {
      const box = boxOf(from, Math.min(to, view.to), view, place)
      if (box) drawBoot(context, { ...box, y, height: laneHeight(lane) - 8 }, theme)
    }
    context.restore()
    y += laneHeight(lane)
  }
  context.save()
  context.beginPath()
  context.rect(place.left - 1, 0, place.width + 14, height)
  context.clip()
  drawMarks(context, scene, place, y)
  if (scene.playhead !== null) drawPlayhead(context, scene.playhead, scene, place, y)
  drawLit(context, scene, place, y)
  if (scene.measured) drawMeasure(context, scene.measured, scene, place, y)
  if (scene.cursor !== null) drawCursor(context, scene.cursor, scene, place, y)
  context.restore()
}

interface Frame {
  readonly view: View
  readonly place: Place
  readonly theme: Theme
  /** x coordinate at which the visible part of the lanes begins. */
  readonly edge: number
}

function drawTicks(context: CanvasRenderingContext2D, scene: Scene, place: Place): void {
  const { timeline, view, height, theme } = scene
  if (Number.isNaN(timeline.startedAt)) return
  context.font = MONO
  context.textAlign = 'left'
  for (const ms of ticks(view, place, timeline.startedAt, 110)) {
    const x = Math.round(xOf(ms, view, place)) + 0.5
    if (x < place.left) continue
    context.fillStyle = theme('line')
    context.fillRect(x, 16, 1, height - 16)
    context.fillStyle = theme('mute')
    if (x + TIME_PX < place.left + place.width)
      context.fillText(clockTime(ms, timeline.startedAt), x + 3, 8)
  }
}

function drawTitle(
  context: CanvasRenderingContext2D,
  title: string,
  y: number,
  place: Place,
  theme: Theme,
): void {
  context.font = `560 ${FONT}`
  context.textAlign = 'left'
  context.fillStyle = theme('ink')
  context.fillText(fitting(context, title, place.left - 18), 12, y)
}

/** Draws a lane that has one row. The row is a bar, with text in it if there is room. */
function drawBar(context: CanvasRenderingContext2D, lane: Lane, y: number, frame: Frame): void {
  const { view, place, theme, edge } = frame
  inSight(lane.rows[0]?.spans ?? [], view, place, (span, x, width) => {
    const [ground, line, words] = coloursOf(span, theme)
    if (span.tone === 'nobody') fillHatched(context, x, y, width, BAR_PX, theme)
    else {
      context.fillStyle = ground
      // Draw narrow bars without rounded corners, which is faster. An hour has thousands of narrow bars.
      if (width <= 3) context.fillRect(x, y, Math.max(width, 0.5), BAR_PX)
      else {
        round(context, x, y, width, BAR_PX)
        context.fill()
      }
    }
    if (span.tone === 'slow') {
      context.fillStyle = line
      fillTeeth(context, x, y + BAR_PX, width)
    } else if (width > 3) {
      context.strokeStyle = line
      context.lineWidth = 1.1
      round(context, x + 0.5, y + 0.5, width - 1, BAR_PX - 1)
      context.stroke()
    }
    // The label is in the visible part of the span, even if the span began earlier.
    const at = Math.max(x, edge) + 8
    const room = x + width - at - 6
    if (width < 34 || room < 22) return
    context.font = `600 ${FONT}`
    const label = labelFor(context, span, room)
    if (label === '') return
    context.fillStyle = words
    context.fillText(label, at, y + BAR_PX / 2 + (span.tone === 'slow' ? -1.5 : 0.5))
  })
}

/** Covers a lane for the time in which the lab was starting. */
function drawBoot(
  context: CanvasRenderingContext2D,
  { x, y, width, height }: Readonly<Record<'x' | 'y' | 'width' | 'height', number>>,
  theme: Theme,
): void {
  context.clearRect(x, y - 1, width, height + 2)
  context.fillStyle = theme('soft')
  round(context, x, y, width, height)
  context.fill()
  context.font = FONT
  context.fillStyle = theme('mute')
  if (context.measureText('starting').width + 16 < width)
    context.fillText('starting', x + 8, y + height / 2)
}

function drawStripes(context: CanvasRenderingContext2D, lane: Lane, y: number, frame: Frame): void {
  const { view, place, theme } = frame
  const top = y + Math.max(0, (laneHeight(lane) - 8 - lane.rows.length * STRIPE_PX) / 2)
  lane.rows.forEach((row, i) => {
    inSight(row.spans, view, place, (span, x, width) => {
      const [, edge] = coloursOf(span, theme)
      context.fillStyle = edge
      // A failure is a thin broken line, for readers who cannot distinguish the colours.
      if (span.tone === 'bad')
        for (let at = x; at < x + width; at += 5)
          context.fillRect(at, top + i * STRIPE_PX + 1, Math.min(3, x + width - at), 2)
      else context.fillRect(x, top + i * STRIPE_PX, width, 4)
    })
  })
}

const SEVERITY: Readonly<Partial<Record<Tone, number>>> = { slow: 1, bad: 2, nobody: 2 }

/**
 * Calls `paint` for each visible span. If several spans fall into the same pixel, only the worst of them is painted.
 */
function inSight(
  spans: readonly Span[],
  view: View,
  place: Place,
  paint: (span: Span, x: number, width: number) => void,
): void {
  let painted = -Infinity
  let worst = 0
  for (let i = firstEndingAfter(spans, view.from); i < spans.length; i += 1) {
    const span = spans[i]
    if (!span || span.from > view.to) return
    const x = Math.max(xOf(span.from, view, place), place.left - 6)
    const end = Math.min(xOf(span.to, view, place), place.left + place.width + 6)
    const severity = SEVERITY[span.tone] ?? 0
    if (end <= painted + 1 && severity <= worst) continue
    // A short failure must be visible at every zoom level.
    paint(span, x, Math.max(end - x, severity > 0 ? 2 : 1))
    painted = Math.max(end, x + 1)
    worst = severity
  }
}

/** Returns the colours of a span's background, border and text. */
function coloursOf(
  { tone, member, colour: own }: Span,
  theme: Theme,
): readonly [string, string, string] {
  if (tone === 'ok') return [theme('oks'), theme('ok'), theme('okt')]
  if (tone === 'slow') return [theme('warns'), theme('warn'), theme('warnt')]
  if (tone === 'bad') return [theme('bad'), theme('bad'), theme('panel')]
  if (tone === 'member') {
    const colour = `c${own ?? colourOf(member ?? '')}`
    return [theme(`${colour}s`), theme(colour), theme(`${colour}t`)]
  }
  return [theme('soft'), theme('un'), theme('mute')]
}

/**
 * Returns the number of a member's colour: 1 for cp-1, 2 for cp-2 and so on, as on the map. Workers have
 * no colour of their own.
 */
export function colourOf(member: string): number {
  const n = /^(?:cp|etcd|lb)-([1-4])$/.exec(member)?.[1]
  return n === undefined ? 5 : Number(n)
}

/**
 * Returns the text in a span. For slow answers and for a time without a leader, the text includes a duration, which is
 * shown in full or not at all.
 */
function labelFor(
  context: CanvasRenderingContext2D,
  { tone, label, from, to, slowestMs = 0 }: Span,
  room: number,
): string {
  if (tone !== 'nobody' && tone !== 'slow') return fitting(context, label, room)
  const length = duration(to - from)
  const words = tone === 'slow' ? [slowWords(slowestMs), label] : [`${label} · ${length}`, length]
  return words.find((each) => context.measureText(each).width <= room) ?? ''
}

function boxOf(from: number, to: number, view: View, place: Place) {
  if (to < view.from || from > view.to || to <= from) return null
  const x = Math.max(xOf(from, view, place), place.left)
  const end = Math.min(xOf(to, view, place), place.left + place.width)
  return { x, width: Math.max(end - x, 1) }
}

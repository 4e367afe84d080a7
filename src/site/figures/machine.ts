/** A machine as the map draws it: a card in the machine's colour, with a row for each component. */
import { type Card, cross, frame } from './parts.ts'
import { type Area, type Point, type Shape, pathOf, shape } from './shape.ts'
import { text } from './text.ts'
import { PAINT, toneOfMachine } from './tones.ts'

type State = 'runs' | 'leads' | 'standby' | 'slow' | 'frozen' | 'down'

export interface Component {
  readonly name: string
  /** Default: `runs`. */
  readonly state?: State
  readonly note?: string
}

export interface MachineWords {
  readonly name: string
  readonly components: readonly Component[]
  /** Why the whole machine is out, such as "powered off". */
  readonly down?: string
}

export interface MachineCard extends Card {
  /** From the card's top to the middle of a component's row. Undefined if it has no such component. */
  offsetOf(component: string): number | undefined
}

const HEAD = 24
const INDENT = 22
const NOTE_FILL: Partial<Record<State, string>> = {
  leads: PAINT.lead.text,
  slow: PAINT.warn.text,
  frozen: PAINT.warn.text,
  down: PAINT.bad.text,
}

export function machineCard({ name, components, down }: MachineWords, width: number): MachineCard {
  const tone = down === undefined ? toneOfMachine(name) : 'bad'
  const paint = PAINT[tone]
  const title = text(name, width - 14, { size: 12.5, weight: 'bold', fill: paint.text })
  const reason = text(down ?? '', width - 14, { fill: paint.text })
  const head = Math.max(HEAD, title.height + reason.height + 8)
  let top = head + 3
  const rows = components.map((component) => {
    const row = { ...rowOf(down ? { ...component, state: 'down' } : component, width), top }
    top += row.height
    return { ...row, name: component.name }
  })
  return {
    height: rows.length > 0 ? top + 3 : head,
    offsetOf: (wanted) => rows.flatMap((r) => (r.name === wanted ? r.top + r.height / 2 : []))[0],
    at(area) {
      const { x, y, height } = area
      const body = { x: x + 1, y: y + head, width: area.width - 2, height: height - head - 1 }
      return shape(
        'g',
        { 'data-box': '' },
        frame(area, tone),
        ...(rows.length > 0 ? [bodyOf(body)] : []),
        title.at({ x: x + 8, y: y + 4 }),
        reason.at({ x: x + 8, y: y + 4 + title.height }),
        ...rows.map((row) => row.at({ x, y: y + row.top })),
      )
    },
  }
}

/** The part below the head, whose lower corners follow those of the frame. */
function bodyOf({ x, y, width, height }: Area): Shape {
  const right = ['h', width, 'v', height - 8, 'q 0 8 -8 8']
  const d = pathOf('M', x, y, ...right, 'h', 16 - width, 'q -8 0 -8 -8 Z')
  return shape('path', { d, fill: 'var(--panel)' })
}

function rowOf({ name, state = 'runs', note = '' }: Component, width: number) {
  const room = width - INDENT - 5
  const words = text(name, room, state === 'leads' ? { weight: 'bold' } : {})
  const status = text(note, room, { size: 11.5, fill: NOTE_FILL[state] ?? 'var(--mute)' })
  const height = words.height + status.height + 7
  const at = ({ x, y }: Point): Shape => {
    const band = { x: x + 3, y: y + 1, width: width - 6, height: height - 2, rx: 6 }
    return shape(
      'g',
      {},
      ...(state === 'leads' ? [shape('rect', { ...band, fill: PAINT.lead.fill })] : []),
      sign(state, { x: x + 12.5, y: y + 11.5 }),
      words.at({ x: x + INDENT, y: y + 3.5 }),
      status.at({ x: x + INDENT, y: y + 3.5 + words.height }),
    )
  }
  return { height, at }
}

function sign(state: State, { x, y }: Point): Shape {
  const ring = { cx: x, cy: y, r: 3.7, fill: 'none', stroke: 'var(--mute)', 'stroke-width': 1.5 }
  const bars = { d: pathOf('M', x - 2.4, y - 4, 'v 8 m 4.8 0 v -8'), 'stroke-width': 2.2 }
  if (state === 'down') return cross({ x, y }, 3.5)
  if (state === 'standby') return shape('circle', ring)
  if (state === 'frozen') return shape('path', { ...bars, stroke: PAINT.warn.line })
  return shape('circle', {
    cx: x,
    cy: y,
    r: 4.2,
    fill: PAINT[state === 'slow' ? 'warn' : 'ok'].line,
  })
}

/** A figure of one thing leading to the next: the causes of an outage, or the steps of a procedure. */
import { type BoxWords, arrow, boxCard } from './parts.ts'
import { type Area, type Figure, type Shape, WIDTH, pathOf, shape } from './shape.ts'
import { text } from './text.ts'
import { PAINT, type Tone } from './tones.ts'

interface ChainLink extends BoxWords {
  /** Beside the box: what would have broken the chain here, or what to know about this step. */
  readonly aside?: string
  /** Default: `ok`. */
  readonly asideTone?: Tone
}

interface Chain {
  readonly title: string
  readonly links: readonly ChainLink[]
  /** The heading of the column of asides, such as "What breaks the chain". */
  readonly asides?: string
  /** An arrow from a later link back to an earlier one, both counted from 1. */
  readonly loop?: { readonly from: number; readonly to: number }
}

const GAP = 17
const ASIDE_WIDTH = 142
const LOOP_WIDTH = 24

/** The text alternative is made from the links, so the two cannot differ. */
export function chain(given: Chain): Figure {
  const { title, links, asides = '', loop } = given
  const x = loop ? LOOP_WIDTH : 1
  const width = WIDTH - x - (links.some(({ aside }) => aside) ? ASIDE_WIDTH + 16 : 1)
  const heading = text(asides, ASIDE_WIDTH, { weight: 'bold', fill: 'var(--mute)' })
  const asideX = WIDTH - ASIDE_WIDTH
  let y = asides ? heading.height + 4 : 1
  const areas: Area[] = []
  const shapes = links.flatMap((link, i) => {
    const card = boxCard(link, width)
    const paint = PAINT[link.asideTone ?? 'ok']
    const aside = text(link.aside ?? '', ASIDE_WIDTH, { fill: paint.text })
    const area = { x, y, width, height: Math.max(card.height, aside.height - GAP + 8) }
    const [centre, middle] = [x + width / 2, y + area.height / 2]
    const drawn = [card.at(area), aside.at({ x: asideX, y: middle - aside.height / 2 })]
    if (link.aside) drawn.push(pin(x + width, middle, paint.line))
    if (i > 0) drawn.push(arrow([{ x: centre, y: y - GAP }, { x: centre, y }])) // prettier-ignore
    areas.push(area)
    y += area.height + GAP
    return drawn
  })
  if (loop) shapes.push(loopBack(areas[loop.from - 1], areas[loop.to - 1]))
  shapes.push(heading.at({ x: asideX, y: 0 }))
  return { title, about: inWords(given), steps: [], width: WIDTH, height: y - GAP + 6, shapes }
}

function pin(x: number, y: number, colour: string): Shape {
  const line = shape('path', { d: pathOf('M', x, y, 'h 11'), stroke: colour, 'stroke-width': 1.5 })
  return shape('g', {}, line, shape('circle', { cx: x, cy: y, r: 3, fill: colour }))
}

function loopBack(from: Area | undefined, to: Area | undefined): Shape {
  if (!from || !to) throw new Error('The loop names a link that the chain does not have.')
  const [start, end] = [from.y + from.height / 2, to.y + to.height / 2]
  const [near, far] = [LOOP_WIDTH, -5]
  return arrow([{ x: near, y: start }, { x: far, y: start }, { x: far, y: end }, { x: near, y: end }], 'warn') // prettier-ignore
}

function inWords({ links, asides, loop }: Chain): string {
  const sentences = links.map(({ name, note, aside }, i) => {
    const side = aside ? ` (${asides ? `${asides}: ` : ''}${aside})` : ''
    return `${i + 1}. ${[name, note].filter(Boolean).join(': ')}${side}.`
  })
  if (loop) sentences.push(`${loop.from} leads back to ${loop.to}.`)
  return sentences.join(' ').replaceAll('\n', ' ')
}

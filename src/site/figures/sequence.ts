/** A figure of who sends what to whom, in which order. Time runs downwards, and the reader can step through it. */
import { arrow, arrowLabel, boxCard, cross, patch, stepNumber } from './parts.ts'
import { type Figure, type Shape, WIDTH, inStep, pathOf, shape } from './shape.ts'
import { type Tone, toneOfMachine } from './tones.ts'

/** A message. One that is `lost` ends in a cross before it arrives. */
interface Message<Lane> {
  readonly from: Lane
  readonly to: Lane
  readonly label?: string
  readonly tone?: Tone
  readonly lost?: true
}
/** What happens in a lane. With several lanes, each of them gets the same note. */
interface Note<Lane> {
  readonly on: readonly Lane[]
  readonly note: string
  readonly tone?: Tone
}

interface Sequence<Lane extends string> {
  readonly title: string
  readonly about: string
  /** Two to four lanes, each with its name, and a second line after `\n`. */
  readonly lanes: Readonly<Record<Lane, string>>
  readonly steps: readonly {
    readonly say: string
    readonly draw: readonly (Message<NoInfer<Lane>> | Note<NoInfer<Lane>>)[]
  }[]
}

interface Row {
  readonly height: number
  at(y: number): readonly Shape[]
}

/** Room on the left for the numbers of the steps. */
const GUTTER = 20

export function sequence<Lane extends string>(given: Sequence<Lane>): Figure {
  const ids = Object.keys(given.lanes) as Lane[]
  const column = (WIDTH - GUTTER) / ids.length
  const xOf = (lane: Lane): number => GUTTER + column * (ids.indexOf(lane) + 0.5)
  const width = column - 6
  const heads = ids.map((lane) => {
    const [name = '', note] = given.lanes[lane].split('\n')
    const tone = toneOfMachine(given.lanes[lane])
    return { x: xOf(lane), card: boxCard({ name, note, tone }, width) }
  })
  const top = Math.max(...heads.map(({ card }) => card.height))
  let y = top + 10
  const steps = given.steps.map(({ draw }, i) => {
    const shapes = [stepNumber(i + 1, { x: 9, y: y + 12 })]
    for (const each of draw) {
      const row = 'note' in each ? noteRow(each, xOf, width) : messageRow(each, xOf)
      shapes.push(...row.at(y))
      y += row.height
    }
    y += 6
    return inStep(i + 1, shapes)
  })
  const lanes = heads.flatMap(({ x, card }) => [
    shape('path', { d: pathOf('M', x, top, 'V', y), stroke: 'var(--un)', 'stroke-width': 1.3 }),
    card.at({ x: x - width / 2, y: 1, width, height: top }),
  ])
  const { title, about } = given
  const captions = given.steps.map(({ say }) => say)
  return { title, about, steps: captions, width: WIDTH, height: y, shapes: [...lanes, ...steps] }
}

function noteRow<Lane>(given: Note<Lane>, xOf: (lane: Lane) => number, width: number): Row {
  const card = boxCard(given, width)
  const height = card.height - 6
  return {
    height: height + 6,
    at: (y) =>
      given.on.map((lane) => card.at({ x: xOf(lane) - width / 2, y: y + 2, width, height })),
  }
}

function messageRow<Lane>(given: Message<Lane>, xOf: (lane: Lane) => number): Row {
  const { label = '', lost, tone = lost ? 'bad' : 'plain' } = given
  const [from, to] = [xOf(given.from), xOf(given.to)]
  const words = arrowLabel(label, Math.abs(to - from) - 8, tone)
  return {
    height: words.height + 14,
    at(top) {
      const y = top + words.height + 6
      const end = { x: lost ? to - Math.sign(to - from) * 16 : to, y }
      return [
        patch(words, { x: (from + to) / 2, y: top + 1 + words.height / 2 }),
        arrow([{ x: from, y }, end], tone, lost ? 'none' : 'end'),
        ...(lost ? [cross(end)] : []),
      ]
    },
  }
}

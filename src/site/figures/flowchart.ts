/** A poster for troubleshooting: checks from top to bottom, each with the causes that its output can point to. */
import { arrow, arrowLabel, boxCard, patch } from './parts.ts'
import { type Drawing, type Figure, type Point, type Shape, WIDTH, pathOf, shape } from './shape.ts'
import { text } from './text.ts'

interface Finding {
  readonly when: string
  readonly cause: string
  readonly next: string
  /** The page that the cause links to, from the root of the site. */
  readonly see: string
}

interface Check {
  readonly ask: string
  readonly run: readonly string[]
  readonly findings: readonly Finding[]
  /** What leads to the next check. */
  readonly otherwise?: string
}

interface Flowchart {
  readonly title: string
  readonly symptom: string
  readonly checks: readonly Check[]
}

interface Layout {
  readonly width: number
  readonly checkWidth: number
  /** Where the arrows from check to check run. */
  readonly spine: number
  /** Where the line runs from which the findings branch off. */
  readonly stem: number
  readonly causeX: number
}

/** In the proportions of a sheet of paper: the findings are beside their check. */
const SHEET: Layout = { width: 720, checkWidth: 270, spine: 24, stem: 286, causeX: 424 }
/** On a phone, they are below it. */
const PHONE: Layout = { width: WIDTH, checkWidth: WIDTH - 2, spine: 12, stem: 32, causeX: 136 }
const GAP = 8
const BETWEEN_CHECKS = 34

export function flowchart(given: Flowchart): Figure {
  const about = given.checks.map(({ ask, run, findings, otherwise }) => {
    const found = findings.map(({ when, cause, next }) => `If ${when}: ${cause}. ${next}.`)
    return [ask, `Run ${run.join(' and ')}.`, ...found, otherwise && `Next check: ${otherwise}.`]
  })
  const words = { title: given.title, about: about.flat().join(' ').trim(), steps: [] }
  return { ...words, ...draw(given, SHEET), narrow: draw(given, PHONE) }
}

function draw({ symptom, checks }: Flowchart, layout: Layout): Drawing {
  const { width, checkWidth, spine } = layout
  const start = boxCard({ name: symptom, tone: 'bad' }, checkWidth)
  const shapes = [start.at({ x: 1, y: 1, width: checkWidth, height: start.height })]
  let [from, y] = [1 + start.height, start.height + 20]
  for (const [i, { ask, run, findings, otherwise = '' }] of checks.entries()) {
    const commands = run.map((command) => `\`${command}\``).join('\n')
    const card = boxCard({ name: `${i + 1}. ${ask}`, note: commands, tone: 'lead' }, checkWidth)
    shapes.push(arrow([{ x: spine, y: from }, { x: spine, y }], 'lead')) // prettier-ignore
    shapes.push(card.at({ x: 1, y, width: checkWidth, height: card.height }))
    from = y + card.height
    const isBeside = layout.stem > checkWidth
    const root = isBeside ? { x: checkWidth + 1, y: y + 22 } : { x: layout.stem, y: from }
    const branches = drawFindings(findings, layout, root, isBeside ? y : from + 2 * GAP)
    shapes.push(...branches.shapes)
    y = Math.max(from + BETWEEN_CHECKS, branches.bottom + (isBeside ? 22 : BETWEEN_CHECKS))
    const label = text(otherwise, checkWidth, { fill: 'var(--acct)' })
    shapes.push(label.at({ x: spine + 9, y: y - 24 }))
  }
  return { width, height: y - 18, shapes }
}

function drawFindings(findings: readonly Finding[], layout: Layout, root: Point, top: number) {
  const { stem, causeX } = layout
  const width = layout.width - causeX - 1
  let y = top
  const shapes = findings.flatMap(({ when, cause, next, see }): Shape[] => {
    const card = boxCard({ name: cause, note: next, tone: 'warn' }, width)
    const area = { x: causeX, y, width, height: card.height }
    const level = y + 22
    const label = arrowLabel(when, causeX - stem - 8)
    const d = pathOf('M', root.x, root.y, 'H', stem, 'V', level)
    y += card.height + GAP
    return [
      shape('path', { d, fill: 'none', stroke: 'var(--line-strong)', 'stroke-width': 1.7 }),
      arrow([{ x: stem, y: level }, { x: causeX, y: level }]), // prettier-ignore
      patch(label, { x: (stem + causeX) / 2 - 1, y: level - 4 - label.height / 2 }),
      shape(
        'a',
        { href: see, 'aria-label': `If ${when}: ${cause}`.replaceAll('`', '') },
        card.at(area),
      ),
    ]
  })
  return { shapes, bottom: y - GAP }
}

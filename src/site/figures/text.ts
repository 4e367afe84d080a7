/** Text in a figure. SVG does not wrap, and the build has no browser, so widths are estimated from Inter's letters. */
import { type Point, type Shape, shape } from './shape.ts'

export interface TextStyle {
  readonly size?: number
  readonly weight?: 'bold'
  readonly fill?: string
  readonly anchor?: 'start' | 'middle' | 'end'
}

export interface TextBlock {
  readonly width: number
  readonly height: number
  /** Draws the text with its top at `y`. */
  at(point: Point): Shape
}

const SIZE = 12
const LEADING = 1.28
/** Code is set smaller, because its letters are wider. */
const CODE_SCALE = 0.94
/** Widths in em, slightly generous. The first class that has a letter counts. */
const LETTERS: readonly (readonly [RegExp, number])[] = [
  [/[ iljI.,:;'’|!·]/, 0.28],
  [/[ftr()[\]/]/, 0.37],
  [/[mwMW%→…]/, 0.9],
  [/[A-Z+=≤≥×]/, 0.69],
  [/[-1]/, 0.46],
  [/\d/, 0.62],
]

/** Wraps `words` at spaces, and at `\n`. Text between backticks is code. */
export function text(words: string, room: number, style: TextStyle = {}): TextBlock {
  const { size = SIZE, weight, fill = 'var(--ink)', anchor = 'start' } = style
  const widthOf = (line: string): number => ems(line) * size * (weight ? 1.05 : 1)
  const lines = words === '' ? [] : wrapped(words, (line) => widthOf(line) <= room)
  const attributes = { fill, 'font-size': size, 'font-weight': weight && 640 }
  const draw = (line: string, x: number, y: number): Shape =>
    shape('text', { x, y }, ...runsOf(line, size))
  return {
    width: Math.max(0, ...lines.map(widthOf)),
    height: lines.length * size * LEADING,
    at: ({ x, y }) =>
      shape(
        'g',
        { ...attributes, 'text-anchor': anchor },
        ...lines.map((line, i) => draw(line, x, y + size * (i * LEADING + 1))),
      ),
  }
}

function ems(line: string): number {
  const letter = (c: string): number => LETTERS.find(([kind]) => kind.test(c))?.[1] ?? 0.58
  const run = (part: string, i: number): number =>
    i % 2 ? part.length * 0.6 * CODE_SCALE : part.split('').reduce((sum, c) => sum + letter(c), 0)
  return line.split('`').reduce((sum, part, i) => sum + run(part, i), 0)
}

/** Every line that this returns has its own pairs of backticks. A number stays with its unit. */
function wrapped(words: string, fits: (line: string) => boolean): readonly string[] {
  const closed = (line: string): string => (line.split('`').length % 2 ? line : `${line}\``)
  const lines: string[] = []
  for (const paragraph of words.split('\n')) {
    let line = ''
    for (const word of paragraph.split(/(?<!\d) | (?!(?:m?s|min|h|%|[GM]i?B)\b)/)) {
      if (line === '' || fits(closed(`${line} ${word}`))) line = line ? `${line} ${word}` : word
      else {
        lines.push(closed(line))
        line = closed(line) === line ? word : `\`${word}`
      }
    }
    lines.push(closed(line))
  }
  return lines
}

function runsOf(line: string, size: number): readonly (Shape | string)[] {
  const code = { 'font-family': 'var(--mono)', 'font-size': size * CODE_SCALE }
  return line.split('`').map((part, i) => (i % 2 ? shape('tspan', code, part) : part))
}

/** An SVG drawing as plain values, which the build writes as markup and the playground turns into elements. */
type Attributes = Readonly<Record<string, string | number | undefined>>

export interface Shape {
  readonly tag: 'a' | 'circle' | 'desc' | 'g' | 'path' | 'rect' | 'svg' | 'text' | 'title' | 'tspan'
  readonly attributes: Readonly<Record<string, string>>
  readonly children: readonly (Shape | string)[]
}

export interface Point {
  readonly x: number
  readonly y: number
}
export interface Area extends Point {
  readonly width: number
  readonly height: number
}

export interface Drawing {
  readonly width: number
  readonly height: number
  readonly shapes: readonly Shape[]
}

export interface Figure extends Drawing {
  readonly title: string
  /** The text alternative: what a reader who cannot see the figure needs to know. */
  readonly about: string
  /** One caption for each step of a sequence. The shapes of step 1 have `data-step="1"`. */
  readonly steps: readonly string[]
  /** A poster is too wide for a phone, and has a second layout. Only posters have links. */
  readonly narrow?: Drawing
}

/** Width of every figure but a poster. A phone shows it at 90 % and the column beside a lab at 110 %, so one layout serves both. */
export const WIDTH = 400

export function shape(
  tag: Shape['tag'],
  attributes: Attributes,
  ...children: readonly (Shape | string)[]
): Shape {
  const given = Object.entries(attributes).flatMap(([name, value]): [string, string][] =>
    value === undefined ? [] : [[name, typeof value === 'number' ? rounded(value) : value]],
  )
  return { tag, attributes: Object.fromEntries(given), children }
}

const rounded = (value: number): string => String(Math.round(value * 10) / 10)

/** Writes the `d` of a path, with rounded numbers. */
export const pathOf = (...parts: readonly (string | number)[]): string =>
  parts.map((part) => (typeof part === 'number' ? rounded(part) : part)).join(' ')

/** Groups the shapes that appear together when the reader steps through a figure. */
export const inStep = (step: number | undefined, shapes: readonly Shape[]): Shape =>
  shape('g', { 'data-step': step }, ...shapes)

export function markup(node: Shape | string): string {
  if (typeof node === 'string') return escaped(node)
  const attributes = Object.entries(node.attributes).map(([name, v]) => ` ${name}="${escaped(v)}"`)
  return `<${node.tag}${attributes.join('')}>${node.children.map(markup).join('')}</${node.tag}>`
}

const escaped = (text: string): string => text.replace(/[&<>"]/g, (c) => `&#${c.charCodeAt(0)};`)

/** The figure as an element of a page, whose style sheet has the colours. */
export function inline({ title, about, narrow, width, height, shapes }: Figure): Shape {
  const label = `${title}. ${about}`.replaceAll('`', '')
  // A screen reader would hide the links inside an image.
  const role = narrow ? 'group' : 'img'
  return shape(
    'svg',
    { viewBox: pathOf(0, 0, width, height), role, 'aria-label': label },
    ...shapes,
  )
}

/** Puts `root`, which ends with a slash, in front of the links in a figure's markup. */
export const linkedFrom = (root: string, svg: string): string =>
  svg.replaceAll('<a href="/', () => `<a href="${escaped(root)}`)

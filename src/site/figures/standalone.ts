/**
 * A figure as a file for a wiki or a slide. Many programs that show SVG know no CSS variables, so the file has the
 * values of the light theme, and its own background.
 */
import { type Figure, markup, pathOf, shape } from './shape.ts'
import { text } from './text.ts'

const MARGIN = 16

/** `tokens` is the text of `tokens.css`, in which the light theme comes first. */
export function standalone(figure: Figure, tokens: string): string {
  const { title, about, steps } = figure
  const heading = text(title, figure.width, { size: 14, weight: 'bold' })
  const top = heading.height + 10
  let y = top + figure.height + 8
  const below = [...steps.map((step, i) => `${i + 1}. ${step}`), 'halab'].map((words) => {
    const block = text(words, figure.width, { size: 11.5, fill: 'var(--mute)' })
    y += block.height + 4
    return block.at({ x: 0, y: y - block.height - 4 })
  })
  const [width, height] = [figure.width + 2 * MARGIN, Math.ceil(y) + 2 * MARGIN]
  const viewBox = pathOf(-MARGIN, -MARGIN, width, height)
  const file = shape(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', viewBox, width, height, 'font-family': 'var(--sans)' },
    shape('title', {}, title.replaceAll('`', '')),
    shape('desc', {}, about.replaceAll('`', '')),
    shape('rect', { x: -MARGIN, y: -MARGIN, width, height, fill: 'var(--bg)' }),
    heading.at({ x: 0, y: 0 }),
    shape('g', { transform: `translate(0 ${Math.round(top)})` }, ...figure.shapes),
    ...below,
  )
  return markup(file).replace(
    /"var\((--[\w-]+)\)"/g,
    (_, name: string) => `"${valueOf(name, tokens)}"`,
  )
}

/** Fonts that a reader's machine may have, and that are not wider than the course's. */
const FONTS: Readonly<Record<string, string>> = {
  '--sans': "Inter, 'Helvetica Neue', Arial, 'Liberation Sans', sans-serif",
  '--mono': "'JetBrains Mono', Menlo, Consolas, 'Liberation Mono', monospace",
}

function valueOf(name: string, tokens: string): string {
  const value = FONTS[name] ?? new RegExp(`${name}: (#\\w+);`).exec(tokens)?.[1]
  if (value === undefined) throw new Error(`tokens.css has no colour ${name}.`)
  return value
}

/** One small graph of the pager: a title, the latest value in words, and a line over the last minutes. */
import { el, setAttributes, setText, svg } from '../elements/dom.ts'

export interface Reading {
  /** From 0 to 1, the oldest first. Null where nothing was observed. */
  readonly heights: readonly (number | null)[]
  readonly value: string
  /** The value at the graph's upper edge. */
  readonly top: string
  readonly isBad: boolean
}

export function graph(title: string): { element: HTMLElement; show(reading: Reading): void } {
  const [value, top] = [el('b'), el('span', { class: 'pager-top', 'aria-hidden': 'true' })]
  const line = svg('path')
  const drawing = svg(
    'svg',
    { viewBox: '0 0 100 100', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    line,
  )
  const element = el(
    'figure',
    { class: 'pager-graph' },
    el('figcaption', {}, `${title} `, value),
    top,
    drawing,
  )
  return {
    element,
    show({ heights, isBad, ...words }) {
      setText(value, words.value)
      setText(top, words.top)
      setAttributes(element, {
        'data-bad': isBad,
        'data-empty': heights.every((height) => height === null),
      })
      const step = 100 / heights.length
      const parts = heights.map((height, i) => {
        if (height === null) return ''
        const y = (97 - 94 * height).toFixed(1)
        const start = (heights[i - 1] ?? null) === null ? `M${(i * step).toFixed(1)} ${y}` : `V${y}`
        return `${start}h${step.toFixed(2)}`
      })
      setAttributes(line, { d: parts.join('') })
    },
  }
}

/** The picture of an incident: the users' errors over time, with the learner's steps and the tests. */
import type { Block } from '../../evidence/debriefing/index.ts'
import { el, svg } from '../elements/dom.ts'

type ChartBlock = Extract<Block, { kind: 'chart' }>

const RESULTS = { held: '✓ held', failed: '✗ failed', void: '– not counted', open: '…' } as const
/** A test that is narrower than this share of the width has room only for its number. */
const NAME_SHARE = 0.07
/** Steps that are closer than this share of the width get one label. Two labels fit that far apart on a phone. */
const LABEL_SHARE = 0.1

export function chartOf({ chart, from, to, text }: ChartBlock): HTMLElement {
  const { slices, steps, tests } = chart
  const bars = slices.flatMap((slice, x) => {
    if (!slice) return [svg('rect', { class: 'unseen', ...box(x, 0, 1) })]
    return [
      svg('rect', { class: 'failed', ...box(x, 0, slice.failed) }),
      svg('rect', { class: 'slow', ...box(x, slice.failed, slice.slow) }),
    ]
  })
  const viewBox = `0 0 ${slices.length} 1`
  const plot = el(
    'div',
    { class: 'chart-plot' },
    ...tests.map((test, i) => {
      const band = el(
        'div',
        { class: 'chart-test', 'data-result': test.result },
        el('b', {}, `${test.to - test.from < NAME_SHARE ? '' : 'Test '}${i + 1}`),
        ` ${RESULTS[test.result]}`,
      )
      return placed(band, test.from, test.to)
    }),
    svg('svg', { viewBox, preserveAspectRatio: 'none', 'aria-hidden': 'true' }, ...bars),
    ...steps.map(({ at }) => placed(el('div', { class: 'chart-step' }), at)),
    ...labelsOf(steps).map(({ at, label }) =>
      placed(el('span', { class: 'chart-number' }, label), at),
    ),
  )
  const axis = el('div', { class: 'chart-axis' }, el('span', {}, '100 %'), el('span', {}, '0 %'))
  const times = el('div', { class: 'chart-times' }, el('span', {}, from), el('span', {}, to))
  const key = (name: string) => el('span', { class: `chart-key ${name}` }, name)
  return el(
    'figure',
    { class: 'chart' },
    el(
      'div',
      { role: 'img', 'aria-label': `${text} The tables below have the same facts.` },
      axis,
      plot,
      times,
    ),
    el('figcaption', {}, key('failed'), key('slow'), text),
  )
}

const box = (x: number, below: number, share: number) => ({
  x: String(x),
  y: String(1 - below - share),
  width: '1',
  height: String(share),
})

function placed(element: HTMLElement, from: number, to?: number): HTMLElement {
  element.style.left = `${100 * from}%`
  if (to !== undefined) element.style.width = `${100 * (to - from)}%`
  return element
}

function labelsOf(steps: ChartBlock['chart']['steps']): { at: number; label: string }[] {
  const groups: { from: number; first: number; at: number; label: string }[] = []
  for (const { at, number } of steps) {
    const last = groups.at(-1)
    if (last && at - last.at < LABEL_SHARE)
      Object.assign(last, { at: (last.from + at) / 2, label: `${last.first}–${number}` })
    else groups.push({ from: at, first: number, at, label: String(number) })
  }
  return groups
}

/** Draws the picture of an incident with characters, so that a post-mortem needs no second file. */
import type { Chart } from './facts.ts'

const COLUMNS = 60
const BARS = '▁▂▃▄▅▆▇█'
const SIGNS = { held: '✓', failed: '✗', void: '–', open: '?' } as const

export function textChart({ slices, steps, tests }: Chart, from: string, to: string): string {
  const columnOf = (share: number): number => Math.min(COLUMNS - 1, Math.floor(share * COLUMNS))
  const bars = (key: 'failed' | 'slow'): string =>
    Array.from({ length: COLUMNS }, (_, column) => {
      const seen = slices.filter((_slice, i) => columnOf(i / slices.length) === column)
      const shares = seen.flatMap((slice) => (slice ? [slice[key]] : []))
      if (shares.length === 0) return ' '
      const share = shares.reduce((sum, each) => sum + each, 0) / shares.length
      return BARS[Math.ceil(share * BARS.length - 0.1) - 1] ?? '·'
    }).join('')
  /** A label that would overlap the last one moves to the right. */
  const labelled = (labels: readonly (readonly [share: number, label: string])[]): string =>
    labels.reduce(
      (row, [share, label]) => `${(row && `${row} `).padEnd(columnOf(share))}${label}`,
      '',
    )
  const spans = tests.map(({ from: start, to: end, result }, i) => {
    const label = `[${i + 1} ${SIGNS[result]}`
    return [start, `${label.padEnd(columnOf(end) - columnOf(start) - 1)}]`] as const
  })
  return [
    `failed  ${bars('failed')}`,
    `slow    ${bars('slow')}`,
    `steps   ${labelled(steps.map(({ at, number }) => [at, String(number)]))}`,
    `tests   ${labelled(spans)}`,
    `        ${from.padEnd(COLUMNS - to.length)}${to}`,
  ].join('\n')
}

/** The parts of which a debriefing's text consists. The page and the Markdown file both show them. */
import { counted } from '../../lib/words.ts'
import type { Chart } from './facts.ts'
import { TABLE_ROWS } from './limits.ts'

/** In all texts, what stands between backticks is code. */
export type Block =
  /** Level 1 is the first level below the title. */
  | { readonly kind: 'heading'; readonly level: 1 | 2; readonly text: string }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'terms'; readonly items: readonly (readonly [term: string, text: string])[] }
  | {
      readonly kind: 'table'
      readonly head: readonly string[]
      readonly rows: readonly (readonly string[])[]
    }
  /** `from` and `to` are times of day, and `text` says in words what the picture shows. */
  | {
      readonly kind: 'chart'
      readonly chart: Chart
      readonly from: string
      readonly to: string
      readonly text: string
    }

/** Returns the time of day for an ISO time. */
export type Clock = (iso: string) => string

export const heading = (level: 1 | 2, text: string): Block => ({ kind: 'heading', level, text })
export const text = (words: string): Block => ({ kind: 'text', text: words })

export function table(head: readonly string[], rows: readonly (readonly string[])[]): Block[] {
  return rows.length === 0
    ? []
    : [{ kind: 'table', head, rows: rows.slice(0, TABLE_ROWS) }, ...leftOut(rows)]
}

export function list(items: readonly string[]): Block[] {
  return items.length === 0
    ? []
    : [{ kind: 'list', items: items.slice(0, TABLE_ROWS) }, ...leftOut(items)]
}

function leftOut({ length }: readonly unknown[]): Block[] {
  const more = length - TABLE_ROWS
  return more > 0
    ? [text(`halab debrief --json has ${counted(more, 'more entry', 'more entries')}.`)]
    : []
}

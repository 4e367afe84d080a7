/**
 * The data of the timeline: lanes consist of rows, rows of
 * spans. All times are those of the evidence, in ms since `up`.
 */
import type { ApiObservation, AppObservation } from '../../wire/lab/evidence.ts'

/**
 * The meaning of a span. `member`: a member held the lease or the address, or was ready; the span has that member's
 * colour. `nobody`: there was no holder. `unknown`: nothing was observed. A bar for `nobody` is hatched. `slow`: requests
 * succeeded, but late; the bar has teeth.
 */
export type Tone = 'member' | 'ok' | 'slow' | 'bad' | 'nobody' | 'unknown'

export interface Span {
  readonly tone: Tone
  /** Text in the span, which is shown if there is room: `cp-1 · term 3`. */
  readonly label: string
  /** The member whose colour the span has. */
  readonly member?: string
  /** Number of the span's colour, from 1 to 5. Set for a member whose name does not determine its colour. */
  readonly colour?: number
  /** Duration of the slowest request in ms. Only for `slow`. */
  readonly slowestMs?: number
  readonly from: number
  /** End of the time in which the span's state was observed. The state of a row's last span may still continue. */
  readonly to: number
  /** Number of the line of evidence with which the span began. */
  readonly line: number
}

export interface Row {
  /** The row's name in a lane with several rows, e.g. `cp-2`. */
  readonly name: string
  /** The spans of the row, sorted by time. If two spans do not touch, nothing was observed between them. */
  readonly spans: readonly Span[]
}

export interface Lane {
  readonly id: string
  readonly title: string
  /**
   * The rows of the lane. A single row is drawn as a bar with text, and several rows are drawn as thin lines below each
   * other.
   */
  readonly rows: readonly Row[]
}

export interface Mark {
  readonly ms: number
  readonly kind: 'fault' | 'pass' | 'lab' | 'note'
  /** Text of the mark, for example `you: power off cp-1`, a task's title, or `ready`. */
  readonly words: string
  readonly line: number
  /** Id of the task. Set only for the mark of a verdict. */
  readonly task?: string
}

/** A time in which the recorder could not observe a lane. */
export interface Gap {
  readonly from: number
  /** End of the gap. `Infinity` while the gap continues. */
  readonly to: number
}

/** Creates a span that says that there is no holder. It begins at `from`, when this was observed. */
export const nobody = (from: number, line: number): Span => ({
  tone: 'nobody',
  label: 'no holder',
  from,
  to: from,
  line,
})

/** A bare "reset" would read like the lab's Reset button. An application's probe also says it for a refused connection. */
const RESET_WORDS = { api: 'connection reset', app: 'connection failed' } as const

/** How a line about writes or about an application is shown. */
export function answered({
  kind,
  ok,
  late,
  reason = 'failed',
  tookMs,
}: ApiObservation | AppObservation): Pick<Span, 'tone' | 'label' | 'slowestMs'> {
  if (!ok) return { tone: 'bad', label: reason === 'reset' ? RESET_WORDS[kind] : reason }
  return late ? { tone: 'slow', label: 'slow', slowestMs: tookMs } : { tone: 'ok', label: '' }
}

/** A row that grows with each report. A report that equals the last one extends the last span. */
export class GrowingRow implements Row {
  readonly name: string
  readonly #spans: Span[] = []
  /** Time at which the row was ended; `Infinity` if it was not. Reports from after this time begin a new span. */
  #endedAt = Infinity

  constructor(name: string) {
    this.name = name
  }

  get spans(): readonly Span[] {
    return this.#spans
  }

  get last(): Span | undefined {
    return this.#spans.at(-1)
  }

  /**
   * Records that the state was `news` from `news.from` to `news.to`. The previous span is extended to `news.from`. But
   * if there was no report for longer than `holeMs`, the time between the two spans stays empty.
   */
  tell(news: Span, holeMs = Infinity): void {
    const last = this.last
    if (!last) {
      this.#spans.push(news)
      return
    }
    // Reports arrive in the order of the answers and not of the requests, so this report may begin before the last
    // span.
    const from = Math.max(news.from, last.from)
    const to = Math.max(news.to, from)
    // A report may arrive after `end` was called, and still describe the time before that call, because equal answers
    // are collected and reported together.
    const anew = from >= this.#endedAt
    if (anew) this.#endedAt = Infinity
    const seamless = !anew && from - last.to <= holeMs
    if (seamless && isSame(last, news)) {
      const slower = (news.slowestMs ?? 0) > (last.slowestMs ?? 0) && { slowestMs: news.slowestMs }
      this.#spans[this.#spans.length - 1] = { ...last, ...slower, to: Math.max(last.to, to) }
      return
    }
    if (seamless || from < last.to) {
      if (from <= last.from) this.#spans.pop()
      else this.#spans[this.#spans.length - 1] = { ...last, to: from }
    }
    this.#spans.push({ ...news, from, to })
  }

  /** Ends the last span at `ms`; later reports begin a new one. */
  end(ms: number): void {
    this.#endedAt = ms
    const last = this.last
    // The span was extended while there was no new report, so it may reach beyond `ms`.
    if (last && last.from < ms && last.to > ms)
      this.#spans[this.#spans.length - 1] = { ...last, to: ms }
  }

  /** Extends the last span to `ms`, unless the row has ended. */
  reach(ms: number): void {
    const last = this.last
    if (last && this.#endedAt === Infinity && ms > last.to)
      this.#spans[this.#spans.length - 1] = { ...last, to: ms }
  }
}

function isSame(a: Span, b: Span): boolean {
  return a.tone === b.tone && a.label === b.label && a.member === b.member
}

/** Finds the span at the time `ms` by bisection. Undefined if nothing was observed at that time. */
export function spanAt({ spans }: Row, ms: number): Span | undefined {
  const i = firstEndingAfter(spans, ms)
  const span = spans[i]
  return span && span.from <= ms ? span : undefined
}

/** Returns the index of the first span that ends after `ms`, or the number of spans if there is none. */
export function firstEndingAfter(spans: readonly Span[], ms: number): number {
  let low = 0
  let high = spans.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((spans[middle]?.to ?? 0) > ms) high = middle
    else low = middle + 1
  }
  return low
}

/** What all slides of a debriefing have in common. */
type Content = readonly (Node | string)[]

export interface Slide {
  /** Stays the same when new results add slides before this one. */
  readonly key: string
  /** May have `code` between backticks. */
  readonly title: string
  content(): Content
  /** The content with the answer, if `content` hides one. */
  readonly revealed?: () => Content
}

/** Seconds as the verdicts write them. */
export const secondsWords = (seconds: number): string => `${seconds.toFixed(1)} s`

/** A CSS length for `part` of `whole`. */
export const percent = (part: number, whole: number): string =>
  `${whole > 0 ? (100 * part) / whole : 0}%`

/** The content policy allows no `style` attribute, but it allows this. */
export function styled<T extends HTMLElement>(element: T, style: Partial<CSSStyleDeclaration>): T {
  Object.assign(element.style, style)
  return element
}

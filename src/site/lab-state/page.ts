/** Reads a fact from the page's head. Elements that survive a page change must read it again. */
function meta(name: string): string | null {
  return document.querySelector<HTMLMetaElement>(`meta[name="halab:${name}"]`)?.content ?? null
}

export interface PageFacts {
  readonly lab: string | null
  readonly lesson: string | null
  readonly module: string | null
  readonly title: string | null
  /** The address of the lesson's recording, or of its investigation. */
  readonly recording: string | null
  /** `OWNER/NAME` on GitHub, in a copy that was published from there. */
  readonly repository: string | null
  /**
   * The run that a lab's separate window shows; an empty string if the window's address names no run. Null on every
   * other page.
   */
  readonly run: string | null
}

export function pageFacts(): PageFacts {
  return {
    lab: meta('lab'),
    lesson: meta('lesson'),
    module: meta('module'),
    title: meta('title'),
    recording: meta('recording'),
    repository: meta('repository'),
    run: meta('window') && (new URLSearchParams(location.search).get('run') ?? ''),
  }
}

/**
 * Id of the lesson under which the page's answers and predictions are stored: the first part of a split lesson, and
 * otherwise the lesson itself.
 */
export function wholeLesson(): string | null {
  return meta('first-part') ?? meta('lesson')
}

/** Ids of the tasks of the page's part of a split lesson. Empty for the last part, and for a lesson that is not split. */
export function partTasks(): readonly string[] {
  return meta('part-tasks')?.split(' ') ?? []
}

/** Calls `listener` now and after each page change by the router. */
export function onPage(listener: (page: PageFacts) => void, signal: AbortSignal) {
  listener(pageFacts())
  document.addEventListener('astro:after-swap', () => listener(pageFacts()), { signal })
}

/** Finds the lessons to which the page links. Their list was written when the site was built (pages/lessons.json.ts). */
import { pageFacts } from './page.ts'
import { readSetting } from './settings.ts'
import { labState } from './store.ts'

interface CourseLesson {
  readonly href: string
  readonly title: string
  readonly lab?: string
  readonly firstPart?: string
}

export interface NextStep {
  readonly href: string
  readonly title: string
  readonly label: 'Next lesson' | 'Next part' | 'Next on your route'
}

let lessons: Promise<readonly CourseLesson[]> | undefined

/**
 * Finds the lesson that has this lab; of several, the one that was opened last. Undefined if no lesson has the lab or
 * if the list cannot be loaded.
 */
export async function lessonOfLab(lab: string): Promise<CourseLesson | undefined> {
  const own = (await courseLessons()).filter((lesson) => lesson.lab === lab)
  const seenAt = ({ href }: CourseLesson) =>
    labState().lessons.find(({ id }) => href === `/${id}/`)?.lastSeenAt ?? ''
  return own.sort((a, b) => seenAt(b).localeCompare(seenAt(a)))[0]
}

/**
 * Finds what follows the page's lesson: its next part, the next lesson of the reader's route, or the next lesson of the
 * course. A lab's separate window has no lesson, so there it is what follows the last lesson with this lab.
 */
export async function stepAfter(lab: string): Promise<NextStep | undefined> {
  const all = await courseLessons()
  const { lesson } = pageFacts()
  const here = all.findIndex((each) => each.lab === lab && each.href === `/${lesson}/`)
  const at = here >= 0 ? here : all.findLastIndex((each) => each.lab === lab)
  const next = at < 0 ? undefined : all[at + 1]
  if (next?.firstPart) return { ...next, label: 'Next part' }
  return nextOnRoute() ?? (next && { ...next, label: 'Next lesson' })
}

/** The end of a lesson has a link for each route that leads through it (`components/RouteSteps.astro`). */
function nextOnRoute(): NextStep | undefined {
  const route = CSS.escape(readSetting('route') ?? '')
  const link = document.querySelector<HTMLAnchorElement>(`.route-steps a[data-route="${route}"]`)
  if (!link) return undefined
  return { href: link.pathname, title: link.text.trim(), label: 'Next on your route' }
}

/** Finds a lesson by its id, e.g. `etcd/quorum`. */
export async function lessonWithId(id: string): Promise<CourseLesson | undefined> {
  return (await courseLessons()).find(({ href }) => href === `/${id}/`)
}

function courseLessons(): Promise<readonly CourseLesson[]> {
  lessons ??= fetch('/lessons.json')
    .then((response) => (response.ok ? response.json() : []) as Promise<readonly CourseLesson[]>)
    .catch(() => {
      lessons = undefined
      return []
    })
  return lessons
}

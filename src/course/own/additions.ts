/** Adds the lessons of a course that extends halab's, wherever a built page lists or counts halab's own. */
import type { Root } from 'hast'
import { select, selectAll } from 'hast-util-select'
import { append, one } from './html.ts'
import { listInSidebar } from './lesson-page.ts'
import { countLabs, countedModules, listOnFrontPage, listProgress } from './listings.ts'
import { type Outline, lessonsIn } from './outline.ts'

export function addListings(page: Root, outline: Outline): void {
  // halab's certificate does not need the added labs, so a learner who has earned it keeps it.
  const modules = countedModules(outline).map((module) => ({
    ...module,
    electives: module.lessons.flatMap(({ lab }) => lab ?? []),
  }))
  for (const { properties } of selectAll('[data-course]', page)) {
    const built = JSON.parse(String(properties['dataCourse'])) as readonly unknown[]
    properties['dataCourse'] = JSON.stringify([...built, ...modules])
  }
  const builtLabs = select('course-progress', page)?.properties['dataLabs']
  const labs = lessonsIn(outline).flatMap(({ lab }) => lab ?? [])
  if (builtLabs) countLabs(page, [...String(builtLabs).split(' '), ...labs])
  if (select('resume-lesson', page)) listOnFrontPage(page, outline, append)
  if (select('my-progress', page)) listProgress(page, outline, append)
  // The sidebar of the manual names no labs.
  if (select('.top-level a[data-lab]', page)) listInSidebar(page, outline, append)
}

/** Gives the frame of an own lesson the sidebar of one of halab's lessons. */
export function takeSidebar(frame: Root, lesson: Root): void {
  const sidebar = 'sl-sidebar-state-persist'
  Object.assign(one(frame, sidebar), one(lesson, sidebar))
}

/** A module with the id of one of halab's gets the course's title in front, so that no two have the same label. */
export function labelledApart(outline: Outline, builtIds: readonly string[]): Outline {
  const taken = new Set(builtIds.map((id) => id.split('/')[0]))
  const modules = outline.modules.map((module) =>
    taken.has(module.lessons[0]?.module)
      ? { ...module, label: `${outline.title}: ${module.label}` }
      : module,
  )
  return { ...outline, modules }
}

/** The pages of a course of one's own. The course is read for each page, so a reload shows the author's last change. */
import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Root } from 'hast'
import { toHtml } from 'hast-util-to-html'
import { htmlToHast } from 'satteri'
import { recordingFileOf, recordingPathOf } from '../../evidence/recording/index.ts'
import { extendsHalab } from '../../grading/labs/extension.ts'
import { loadLab } from '../../grading/labs/load.ts'
import { lessonLink } from '../../site/playground/lesson-link.ts'
import { addListings, labelledApart, takeSidebar } from './additions.ts'
import { repeat } from './html.ts'
import { lessonBody } from './lesson-body.ts'
import { fillLesson, listInSidebar } from './lesson-page.ts'
import { fillListings, listed } from './listings.ts'
import { type Outline, lessonsIn, readOutline } from './outline.ts'

export interface CoursePage {
  readonly type: 'text/html' | 'application/json'
  readonly text: string
}

export interface CoursePages {
  /** What the course has at this path, such as `/start/my-lab/`; undefined if it has nothing there. */
  at(path: string): Promise<CoursePage | undefined>
  /** The recording of one of the course's lessons at this path. */
  recordingAt(path: string): Promise<Buffer | undefined>
  /** The HTML for a path at which there is nothing. */
  notFound(): Promise<string>
}

/** The lists that `src/site/pages/*.json.ts` write for halab's own course. */
const LISTS: ReadonlyMap<string, (outline: Outline) => readonly unknown[]> = new Map([
  [
    '/course.json',
    (outline: Outline): readonly unknown[] =>
      listed(lessonsIn(outline)).map(({ id, lab = null, partTasks }) => ({ id, lab, partTasks })),
  ],
  [
    '/lessons.json',
    (outline: Outline): readonly unknown[] =>
      listed(lessonsIn(outline)).map(({ href, title, lab, firstPart }) => ({
        href,
        title,
        lab,
        firstPart,
      })),
  ],
])

const FRAME = '/own-lesson/'
/** Every course has the built pages at the top, such as `/` and `/progress/`, and the manual. Lessons are one level below the top. */
const TOP_PAGE = /^\/([a-z-]+\/)?$/
const LESSON_PAGE = /^\/[a-z0-9-]+\/[a-z0-9-]+\/$/

/** `root` is the folder of the course, and `dist` that of the built site. */
export function coursePages(root: string, dist: string): CoursePages {
  const built = (path: string) => readFile(join(dist, path, 'index.html'), 'utf8')
  const builtList = async <T>(path: string) =>
    JSON.parse(await readFile(join(dist, path), 'utf8')) as readonly T[]
  const builtIds = async () => (await builtList<{ id: string }>('/course.json')).map(({ id }) => id)
  /** Changing a page takes a while, and a whole class opens the same lesson at the same time. */
  const changed = new Map<string, { readonly from: string; readonly text: string }>()

  async function read(): Promise<Course> {
    const outline = await readOutline(root)
    if (!(await extendsHalab(root))) return { outline, adds: false }
    return { outline: labelledApart(outline, await builtIds()), adds: true }
  }

  async function asBuilt(path: string, course: Course): Promise<string | undefined> {
    const html = await built(path).catch(() => undefined)
    if (html === undefined) return undefined
    const from = hash('sha256', html + JSON.stringify(course))
    const known = changed.get(path)
    const text = known?.from === from ? known.text : toHtml(withListings(parsed(html), course))
    changed.set(path, { from, text })
    return text
  }

  async function htmlAt(path: string): Promise<string | undefined> {
    if (TOP_PAGE.test(path) && path !== FRAME) return asBuilt(path, await read())
    if (!LESSON_PAGE.test(path)) return undefined
    const course = await read()
    const { outline, adds } = course
    const lesson = lessonsIn(outline).find(({ href }) => href === path)
    const module = lesson && outline.modules.find(({ lessons }) => lessons.includes(lesson))
    if (!lesson || !module)
      return adds || path.startsWith('/manual/') ? asBuilt(path, course) : undefined
    const page = parsed(await built(FRAME))
    if (adds) takeSidebar(page, parsed(await built((await builtIds())[0] ?? '')))
    else listInSidebar(page, outline, repeat)
    // The dock explains a lab that is missing or broken.
    const lab = lesson.lab ? await loadLab(root, lesson.lab).catch(() => undefined) : undefined
    const playground = lab && lessonLink(lab.spec)
    fillLesson(
      withListings(page, course),
      { outline, module, lesson, playground, recording: recordingOf(root, lesson.id) },
      lessonBody(root, lesson),
    )
    return toHtml(page)
  }

  return {
    async at(path) {
      const list = LISTS.get(path)
      if (list) {
        const { outline, adds } = await read()
        const all = [...(adds ? await builtList(path) : []), ...list(outline)]
        return { type: 'application/json', text: JSON.stringify(all) }
      }
      const text = await htmlAt(path)
      return text === undefined ? undefined : { type: 'text/html', text }
    },
    async recordingAt(path) {
      if (!path.startsWith('/recordings/')) return undefined
      const lesson = lessonsIn(await readOutline(root)).find(
        ({ id }) => recordingOf(root, id) === path,
      )
      return lesson && readFile(join(root, recordingFileOf(lesson.id)))
    },
    notFound: async () =>
      toHtml(withListings(parsed(await readFile(join(dist, '404.html'), 'utf8')), await read())),
  }
}

interface Course {
  readonly outline: Outline
  /** Whether the course adds to halab's. Otherwise it replaces it. */
  readonly adds: boolean
}

/** The address of the lesson's recording, if it has one. */
const recordingOf = (root: string, id: string): string | undefined =>
  existsSync(join(root, recordingFileOf(id))) ? `${recordingPathOf(id)}.jsonl.gz` : undefined

const parsed = (html: string): Root => htmlToHast(html) as Root

function withListings(page: Root, { outline, adds }: Course): Root {
  if (adds) addListings(page, outline)
  else fillListings(page, outline)
  return page
}

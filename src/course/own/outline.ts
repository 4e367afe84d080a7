/** Reads what a course consists of: its title, its modules and their lessons in reading order. */
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { z } from 'zod'
import type { AuthorMistake } from '../../grading/labs/loaded-lab.ts'
import { object } from '../../grading/labs/schema-mistakes.ts'
import { readTextFile } from '../../lib/text-file.ts'
import { NAME, NAME_RULE } from './limits.ts'
import { titleOf } from './title.ts'
import { yamlFields } from './yaml-fields.ts'

const text = z.string().trim().min(1, 'must not be empty')

const COURSE = object({
  title: text.optional(),
  description: text.optional(),
  extends: z.literal('halab').optional(),
  modules: z.record(z.string(), text).optional(),
})

const FRONT_MATTER = object({
  title: text,
  description: text.optional(),
  // A lesson belongs to the module of its folder. The field is accepted, because halab's own lessons have it.
  module: text.optional(),
  lab: text.optional(),
  continues: text.optional(),
  reference: z.boolean().optional(),
  minutes: z.number().positive('must be a number above 0').optional(),
  objectives: z.array(text).optional(),
  sidebar: object({ order: z.number() }).optional(),
})

export interface OwnLesson extends Readonly<z.infer<typeof FRONT_MATTER>> {
  /** The path in the page's address, e.g. `start/my-lab`. */
  readonly id: string
  readonly href: string
  readonly module: string
  /** Relative to the course. */
  readonly file: string
  /** The whole file. */
  readonly source: string
  /** Mistakes in the front matter. If there are any, the lesson has a title from its file's name, and no lab. */
  readonly mistakes: readonly AuthorMistake[]
}

export interface OwnModule {
  readonly label: string
  readonly lessons: readonly OwnLesson[]
}

export interface Outline {
  readonly title: string
  readonly description: string | undefined
  readonly modules: readonly OwnModule[]
  /** Mistakes in `course.yaml`, and files that cannot be lessons. */
  readonly mistakes: readonly AuthorMistake[]
}

/** Reads the course in `root`. A mistake in one file does not affect the others. */
export async function readOutline(root: string): Promise<Outline> {
  const file = 'course.yaml'
  const yaml = existsSync(join(root, file)) ? await readTextFile(join(root, file)) : ''
  const { fields = {}, mistakes } = yamlFields(COURSE, yaml, file)
  const content = join(root, 'content')
  const all = existsSync(content) ? await readdir(content, { recursive: true }) : []
  // Editors keep hidden files beside the files that are open.
  const names = all.filter((name) => /\.mdx?$/.test(name) && !/(^|\/)\./.test(name)).sort()
  const lessons = await Promise.all(names.filter(isLesson).map((name) => readLesson(root, name)))
  const labels = new Map(Object.entries(fields.modules ?? {}))
  const modules = [...new Set([...labels.keys(), ...lessons.map(({ module }) => module)])].map(
    (id) => ({
      label: labels.get(id) ?? titleOf(id),
      lessons: lessons.filter(({ module }) => module === id).sort((a, b) => rank(a) - rank(b)),
    }),
  )
  return {
    title: fields.title ?? titleOf(basename(root)),
    description: fields.description,
    modules: modules.filter((module) => module.lessons.length > 0),
    mistakes: [...mistakes, ...names.filter((name) => !isLesson(name)).map(misplaced)],
  }
}

export const lessonsIn = ({ modules }: Outline): readonly OwnLesson[] =>
  modules.flatMap(({ lessons }) => lessons)

/** The lessons that progress counts: all but the reference pages. */
export const countedIn = (lessons: readonly OwnLesson[]): readonly OwnLesson[] =>
  lessons.filter(({ reference }) => !reference)

const rank = ({ sidebar }: OwnLesson): number => sidebar?.order ?? Number.MAX_SAFE_INTEGER
const idOf = (name: string): string => name.replace(/\.mdx?$/, '')

function isLesson(name: string): boolean {
  const parts = idOf(name).split('/')
  return parts.length === 2 && parts.every((part) => NAME.test(part))
}

function misplaced(name: string): AuthorMistake {
  return {
    file: join('content', name),
    path: '',
    message: 'is not shown, because of its path',
    hint: `Move it to content/MODULE/LESSON.mdx. Both names ${NAME_RULE}.`,
  }
}

async function readLesson(root: string, name: string): Promise<OwnLesson> {
  const file = join('content', name)
  const id = idOf(name)
  const [module = '', lesson = ''] = id.split('/')
  const known = { title: titleOf(lesson), id, href: `/${id}/`, module, file }
  const source = await readTextFile(join(root, file)).catch(() => undefined)
  if (source === undefined) {
    const words = {
      message: 'cannot be read',
      hint: 'Make it a file that you may read, or remove it.',
    }
    return { ...known, source: '', mistakes: [{ file, path: '', ...words }] }
  }
  const head = /^(---\n.*?)^---$/ms.exec(source)
  const { fields, mistakes } = yamlFields(FRONT_MATTER, (head?.index === 0 && head[1]) || '', file)
  return { ...known, ...fields, module, source, mistakes }
}

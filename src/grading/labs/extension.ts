/** A course whose `course.yaml` says `extends: halab` has halab's labs and lessons, and its own beside them. */
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { HalabError } from '../../lib/errors.ts'
import { checkoutDir } from '../../lib/paths.ts'
import { readTextFile } from '../../lib/text-file.ts'
import { someOf } from '../../lib/words.ts'

/** Whether the course in `root` adds to halab's. Mistakes in `course.yaml` are reported with those of the lessons. */
export async function extendsHalab(root: string): Promise<boolean> {
  const file = join(root, 'course.yaml')
  if (root === checkoutDir || !existsSync(file)) return false
  const { parseDocument } = await import('yaml')
  return parseDocument(await readTextFile(file)).get('extends') === 'halab'
}

/** Those of these paths in a course, such as `labs/tour`, whose lab or lesson halab's course has, too. */
export const takenByHalab = (paths: readonly string[]): readonly string[] =>
  paths.filter((path) => existsSync(join(checkoutDir, path.replace(/\.md$/, '.mdx'))))

/**
 * The folders from which the course in `root` takes its labs. Throws `bad-course` if an id is in two of them, because
 * progress and grades are stored by id.
 */
export async function foldersOf(root: string): Promise<readonly string[]> {
  if (!(await extendsHalab(root))) return [root]
  const content = join(root, 'content')
  const files = existsSync(content) ? await readdir(content, { recursive: true }) : []
  const taken = takenByHalab([
    ...(await labIdsIn(root)).map((id) => join('labs', id)),
    ...files.filter((name) => /\.mdx?$/.test(name)).map((name) => join('content', name)),
  ])
  if (taken.length === 0) return [checkoutDir, root]
  const message = `${root} adds to halab’s course, which already has ${someOf(taken)}`
  throw new HalabError('bad-course', message, {
    hint: 'Give your lab or lesson another id. To replace halab’s course instead, remove `extends` from course.yaml.',
  })
}

export async function labIdsIn(root: string): Promise<readonly string[]> {
  const entries = await readdir(join(root, 'labs'), { withFileTypes: true })
  // `labs/shared` has the code that several labs use. A course may still have a lab of that name.
  const isLab = (name: string) => name !== 'shared' || existsSync(join(root, 'labs/shared/lab.ts'))
  return entries
    .flatMap((entry) => (entry.isDirectory() && isLab(entry.name) ? entry.name : []))
    .sort()
}

/** Checks what the front matter of lessons says about labs. */
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { LineCounter, isMap, isScalar, parseDocument } from 'yaml'
import { didYouMean } from '../../lib/nearest.ts'
import { readTextFile } from '../../lib/text-file.ts'
import { labIdsIn } from '../labs/extension.ts'
import type { Advice } from './advice.ts'

/** Lessons whose front matter cannot be read, or names a lab that does not exist. */
export async function lessonAdvice(root: string): Promise<Advice[]> {
  const content = join(root, 'content')
  if (!existsSync(content)) return []
  const labs = await labIdsIn(root)
  const names = (await readdir(content, { recursive: true })).filter((name) => /\.mdx?$/.test(name))
  const found = names.sort().map(async (name) => {
    const file = join('content', name)
    const mistake = mistakeIn(await readTextFile(join(root, file)), labs)
    return mistake ? [{ code: 'bad-lesson' as const, file, ...mistake }] : []
  })
  return (await Promise.all(found)).flat()
}

type Mistake = Omit<Advice, 'code' | 'file'>

export function mistakeIn(lesson: string, labs: readonly string[]): Mistake | null {
  const head = /^---\n(.*?)^---$/ms.exec(lesson)?.[1]
  if (head === undefined) return null
  const lineCounter = new LineCounter()
  const document = parseDocument(head, { lineCounter, prettyErrors: false })
  // Adds 1 to the line number, because the YAML begins in the second line of the file, after `---`.
  const placeOf = (offset: number) => {
    const { line, col } = lineCounter.linePos(offset)
    return { line: line + 1, column: col }
  }
  const [error] = document.errors
  if (error) {
    const hint = 'Correct the YAML there; put a text with a colon in it between quotes.'
    return { path: '', message: error.message, ...placeOf(error.pos[0]), hint }
  }
  const node = isMap(document.contents) ? document.contents.get('lab', true) : undefined
  const lab: unknown = isScalar(node) ? node.value : undefined
  if (typeof lab !== 'string' || labs.includes(lab)) return null
  return {
    path: 'lab',
    ...placeOf(isScalar(node) ? (node.range?.[0] ?? 0) : 0),
    message: `there is no lab ${lab}`,
    hint: `The labs are ${labs.join(', ')}.${didYouMean(lab, labs)}`,
  }
}

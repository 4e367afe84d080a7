/** Prints mistakes in lab and lesson files in the same way for every command. The command continues. */
import type { Advice } from '../../grading/author/index.ts'
import { courseOf, loadLabs, mistakeText } from '../../grading/labs/load.ts'
import { type Io, note, paint } from './io.ts'
import { lessonMistakes } from './lesson-mistakes.ts'
import type { AuthorMistake, Labs, LoadedLab } from '../../grading/labs/loaded-lab.ts'

/** Prints the mistakes in all labs and lessons of the course in `root`, and returns their number. */
export async function showAllMistakes(root: string, io: Io, loaded?: Labs): Promise<number> {
  const all = loaded ?? (await loadLabs(root))
  for (const lab of all.broken)
    for (const mistake of [lab, ...lab.others]) showMistake(lab.code, mistake, io)
  const warnings = await showAdviceOn(root, all.labs, io)
  const inLessons = await lessonMistakes(root, all)
  for (const each of inLessons) showAdvice(each, io)
  return all.broken.length + warnings + inLessons.length
}

function showMistake(code: string, mistake: AuthorMistake, io: Io): void {
  show(paint(io.stderr, 'red', `halab: ${code}`), mistake, io)
}

/** Prints a warning: the lab can still run. */
function showAdvice(advice: Advice, io: Io): void {
  show(paint(io.stderr, 'yellow', `halab: warning: ${advice.code}`), advice, io)
}

/** Prints the warnings about those of these labs that are in `root` before they start, and returns their number. */
export async function showAdviceOn(
  root: string,
  labs: readonly LoadedLab[],
  io: Io,
): Promise<number> {
  const { advice } = await import('../../grading/author/index.ts')
  const found = await advice(
    root,
    labs.filter((lab) => courseOf(lab) === root),
  )
  for (const each of found) showAdvice(each, io)
  return found.length
}

function show(head: string, mistake: AuthorMistake, io: Io): void {
  note(io, `${head} ${mistakeText(mistake)}`)
  note(io, `  ${mistake.hint}`)
}

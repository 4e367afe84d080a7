/**
 * Results that a learner has imported from a progress file. The server has not seen them being made, and the file can be
 * edited, so they are self-reported. The class's log remembers the labs.
 */
import type { LabProgress } from '../../../wire/server-api.ts'
import type { Person } from '../../people/person.ts'
import type { ClassBook } from '../book.ts'
import type { ClassSources } from '../state.ts'

const wordsFor = (person: string, lab: string): string =>
  `imported a result of ${lab} for the person ${person}`

/** Returns a function that says whether a person has imported a result of a lab. */
export function importsIn(
  book: ClassBook,
  classId: string,
): (person: string, lab: string) => boolean {
  const logged = new Set(book.readLog(classId).map(({ what }) => what))
  return (person, lab) => logged.has(wordsFor(person, lab))
}

/** Call it before the results are saved. It logs each lab of the course whose score they change. */
export function logImport(
  { book, course, progressOf, now }: ClassSources,
  { id, classId, name, role }: Person,
  results: readonly LabProgress[],
): void {
  if (role !== 'learner' || classId === null) return
  const saved = new Map(progressOf(id).labs.map((result) => [result.lab, result]))
  const changed = results.filter(({ lab, score, max }) => {
    const before = saved.get(lab)
    // The same score with another maximum can replace the saved result, too.
    return !before || score > before.score || (score === before.score && max !== before.max)
  })
  const wasImported = importsIn(book, classId)
  const at = new Date(now()).toISOString()
  for (const lab of new Set(course.flatMap((lesson) => lesson.lab ?? [])))
    if (changed.some((result) => result.lab === lab) && !wasImported(id, lab))
      book.log(classId, { at, actor: `${name} (${role})`, what: wordsFor(id, lab), about: name })
}

/** Collects the results of a class. */
import type { ClassRecord } from '../records.ts'
import type { ClassSources } from '../state.ts'
import { importsIn } from './imported.ts'
import type { Entry, Sheet } from './sheet.ts'

export interface ClassSheet extends Sheet {
  readonly entries: readonly (Entry & { readonly hasOwnMachine: boolean })[]
}

/** The labs of the class, and one entry for each learner, in the order of their seats. */
export function classSheet(
  { book, course, progressOf }: ClassSources,
  { id, lessons }: ClassRecord,
): ClassSheet {
  const roster = book.rosterSize(id) === null ? null : book.roster(id)
  const wasImported = importsIn(book, id)
  const entries = book
    .learners(id)
    .toSorted((a, b) => (a.seat ?? 0) - (b.seat ?? 0))
    .map((member) => ({
      name: member.name,
      listed: member.roster === null ? undefined : roster?.[member.roster],
      hasOwnMachine: member.report !== null,
      results: (member.report?.progress ?? progressOf(member.id)).labs.map((result) => ({
        ...result,
        selfReported: member.report !== null || wasImported(member.id, result.lab),
      })),
    }))
  const ofClass = course.filter((lesson) => lessons.length === 0 || lessons.includes(lesson.id))
  return { labs: [...new Set(ofClass.flatMap(({ lab }) => lab ?? []))], roster, entries }
}

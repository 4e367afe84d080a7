/** Collects the results of a class. */
import type { CheckedScore } from '../../../wire/class-api.ts'
import type { GradebookResult } from '../../../wire/gradebook.ts'
import type { LabProgress } from '../../../wire/server-api.ts'
import { assignedLabs, resultsIn } from '../homework/results.ts'
import type { ClassRecord } from '../records.ts'
import type { ClassSources } from '../state.ts'
import type { Entry, Sheet } from './sheet.ts'

export interface ClassSheet extends Sheet {
  readonly entries: readonly (Entry & { readonly hasOwnMachine: boolean })[]
}

/** The labs of the class, and one entry for each learner, in the order of their seats. */
export function classSheet(
  { book, course, progressOf, checkedOf, homework, now }: ClassSources,
  { id, lessons }: ClassRecord,
): ClassSheet {
  const roster = book.rosterSize(id) === null ? null : book.roster(id)
  const ledgers = homework.of(id)
  const assigned = assignedLabs(ledgers)
  const entries = book
    .learners(id)
    .toSorted((a, b) => (a.seat ?? 0) - (b.seat ?? 0))
    .map((member) => ({
      name: member.name,
      listed: member.roster === null ? undefined : roster?.[member.roster],
      hasOwnMachine: member.report !== null,
      results: resultsOf(
        (member.report?.progress ?? progressOf(member.id)).labs,
        checkedOf(member.id),
      )
        // For an assigned lab, only what was handed in counts.
        .filter(({ lab }) => !assigned.includes(lab))
        .concat(resultsIn(ledgers, member.id, now())),
    }))
  const ofClass = course.filter((lesson) => lessons.length === 0 || lessons.includes(lesson.id))
  return {
    labs: [...new Set([...ofClass.flatMap(({ lab }) => lab ?? []), ...assigned])],
    roster,
    entries,
  }
}

/** If the best result of a lab is not the one that was checked, the lab has both, and the best one comes first. */
function resultsOf(
  best: readonly LabProgress[],
  checked: readonly CheckedScore[],
): readonly GradebookResult[] {
  return best.flatMap((result) => {
    const own = checked.find(({ lab }) => lab === result.lab)
    const isChecked = own?.score === result.score && own.max === result.max
    return [
      ...(isChecked ? [] : [{ ...result, selfReported: true }]),
      ...(own ? [{ ...own, selfReported: false }] : []),
    ]
  })
}

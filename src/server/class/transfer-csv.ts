/** The results of a class as a spreadsheet. */
import { classSheet } from './gradebook/class-sheet.ts'
import { spreadsheet } from './gradebook/plain.ts'
import { isSelfReported } from './gradebook/sheet.ts'
import type { ClassRecord } from './records.ts'
import type { ClassSources } from './state.ts'

/**
 * One line for each learner, in the order of their seats, and a column for each lab of the class. Unlike a gradebook, it
 * leaves nobody out. A lab without points has an empty cell.
 */
export function resultsCsv(sources: ClassSources, record: ClassRecord): string {
  const { labs, roster, entries } = classSheet(sources, record)
  const all = entries.flatMap(({ results }) => results)
  const titleOf = (lab: string) => {
    const points = all.filter((result) => result.lab === lab).map(({ max }) => max)
    return points.length > 0 ? `${lab} (of ${Math.max(...points)})` : lab
  }
  const lines = entries.map(({ name, listed, hasOwnMachine, results }) => ({
    person: { email: null, number: null, login: null, ...listed, name: listed?.name || name },
    points: labs.map((lab) => results.find((result) => result.lab === lab)?.score ?? ''),
    isSelfReported: hasOwnMachine || isSelfReported({ results }),
  }))
  return spreadsheet(labs.map(titleOf), lines, roster ?? [])
}

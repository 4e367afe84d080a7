/** A file for the import of Canvas's gradebook. Canvas looks for a person by ID, SIS ID, login and name, in this order. */
import { csvOf } from '../../../csv.ts'
import type { FormatFor } from './format.ts'
import { isSelfReported, resultIn, type Table } from './sheet.ts'
import { emptyCells, fragileNumbers, someOf } from './warnings.ts'

const HEADER = ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section']
/** Canvas takes a line whose first cell has these words for the maximum of each assignment. */
const POINTS = 'Points Possible'

export const canvas: FormatFor = (_, people) => {
  const holders = Map.groupBy(people, ({ number }) => number)
  return {
    fileName: 'canvas.csv',
    platform: { name: 'Canvas', findsWithoutRoster: ({ canvasId }) => canvasId !== undefined },
    lacks({ name, number }) {
      if (number !== null && holders.get(number)?.length !== 1)
        return 'Another person has the same number.'
      return name.includes(POINTS) ? 'Canvas would not read this name as a person.' : undefined
    },
    write,
    warnings: (table) => [
      ...newAssignments(table),
      ...emptyCells(table, 'Canvas'),
      ...fragileNumbers(table.rows.map(({ person }) => person.number)),
    ],
  }
}

/**
 * `ID` is only for Canvas's own number of a user, because a school's number there could mean another person. Canvas
 * does not read `Section`, and takes any further column for an assignment, so the mark `self-reported` goes there.
 */
function write({ columns, rows }: Table): string {
  const lines = rows.map((row) => {
    const { name, number, login, email } = row.person
    return [
      ...[
        name,
        row.canvasId ?? '',
        number ?? '',
        login ?? email ?? '',
        isSelfReported(row) ? 'self-reported' : '',
      ],
      ...columns.map((column) => resultIn(row, column)?.score ?? ''),
    ]
  })
  return csvOf([
    [...HEADER, ...columns.map(({ title }) => title)],
    [POINTS, '', '', '', '', ...columns.map(({ max }) => max)],
    ...lines,
  ])
}

function newAssignments({ columns }: Table): readonly string[] {
  const titles = columns.flatMap(({ title }) => (/\(\d+\)$/.test(title) ? [] : `“${title}”`))
  if (titles.length === 0) return []
  return [
    `Canvas offers to create a new assignment for ${someOf(titles)}, unless one has exactly this title. For an existing assignment, use the title of its column in Canvas's export, such as “Quorum (1234)”.`,
  ]
}

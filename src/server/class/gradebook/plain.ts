/** The formats that are not for one platform: a spreadsheet, and JSON for programs. */
import type { RosterPerson } from '../../../wire/class-api.ts'
import { type GradebookFile, IDENTIFIERS } from '../../../wire/gradebook.ts'
import { type Cell, csvOf } from '../../../lib/csv.ts'
import type { FormatFor } from './format.ts'
import { isSelfReported, resultIn } from './sheet.ts'

const TITLES = { email: 'Email', number: 'Number', login: 'Login' } as const

interface Line {
  readonly person: RosterPerson
  /** One for each lab. */
  readonly points: readonly Cell[]
  readonly isSelfReported: boolean
}

/** The name, the identifiers that `listed` has, the points in each lab, and whether they were checked. */
export function spreadsheet(
  titles: readonly string[],
  lines: readonly Line[],
  listed: readonly RosterPerson[],
): string {
  const fields = IDENTIFIERS.filter((field) => listed.some((person) => person[field] !== null))
  return csvOf([
    ['Name', ...fields.map((field) => TITLES[field]), ...titles, 'Results'],
    ...lines.map(({ person, points, isSelfReported: isOwn }) => [
      ...[person.name, ...fields.map((field) => person[field] ?? ''), ...points],
      isOwn ? 'self-reported' : 'checked',
    ]),
  ])
}

export const csv: FormatFor = (_, people) => ({
  fileName: 'results.csv',
  write({ columns, rows }) {
    const worded = columns.filter((column) => rows.some((row) => resultIn(row, column)?.feedback))
    return spreadsheet(
      [
        ...columns.map(({ title, max }) => `${title} (of ${max})`),
        ...worded.map(({ title }) => `${title} feedback`),
      ],
      rows.map((row) => ({
        person: row.person,
        points: [
          ...columns.map((column) => resultIn(row, column)?.score ?? ''),
          ...worded.map((column) => resultIn(row, column)?.feedback ?? ''),
        ],
        isSelfReported: isSelfReported(row),
      })),
      people,
    )
  },
})

export const json: FormatFor = () => ({
  fileName: 'results.json',
  write({ columns, rows, leftOut }) {
    const people = rows.map(({ person, results }) => ({ ...person, results }))
    const file: GradebookFile = {
      format: 'halab-gradebook',
      version: 1,
      labs: columns,
      people,
      leftOut,
    }
    return `${JSON.stringify(file, null, 2)}\n`
  },
})

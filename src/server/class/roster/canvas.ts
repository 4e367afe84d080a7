/** Recognises the export of Canvas's gradebook, in which `ID` is Canvas's own number of a user, and not the school's. */
import { plain } from './words.ts'

/** The columns with `SIS` are missing if the teacher may not see them. */
const HEADER = /^(student|lastname,firstname),id,(.*,)?(section|sisloginid|sisuserid)(,|$)/

/** The column with Canvas's own ids; undefined if the header is not that of Canvas. */
export function canvasIdColumn(header: readonly string[]): number | undefined {
  const titles = header.map(plain)
  return HEADER.test(titles.join(',')) ? titles.indexOf('id') : undefined
}

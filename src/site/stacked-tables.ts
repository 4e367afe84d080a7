/**
 * Marks the tables that a phone shows as one card per row, and gives each cell the heading of its column. With three
 * columns of sentences, a phone has room for one or two words per line. Tables of numbers stay tables.
 */

/** A row with more characters than this is prose. */
const PROSE_ROW_CHARS = 70
/** Two columns have room for longer rows. */
const TWO_COLUMN_ROW_CHARS = 130

const textOf = (html: string): string => html.replace(/<[^>]*>/g, '').trim()

/** `html` is a built page, so its text is already escaped. */
export const withStackedTables = (html: string): string =>
  html.replace(/<table>[^]*?<\/table>/g, (table) => {
    const headings = [...table.matchAll(/<th(?:\s[^>]*)?>([^]*?)<\/th>/g)].map(([, th = '']) =>
      textOf(th).replaceAll('"', '&quot;'),
    )
    const most = headings.length < 3 ? TWO_COLUMN_ROW_CHARS : PROSE_ROW_CHARS
    if (table.split('<tr>').every((row) => textOf(row).length <= most)) return table
    let cell = 0
    return table
      .replace('<table>', '<table data-stacked>')
      .replace(/<td(?=[\s>])/g, () => `<td data-column="${headings[cell++ % headings.length]}"`)
  })

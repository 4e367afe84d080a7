/** Writes a debriefing as a post-mortem in Markdown: the facts, and headings for what only people can write. */
import { type Block, heading, text } from './blocks.ts'
import type { Debriefing } from './facts.ts'
import { reportOf } from './report.ts'
import { textChart } from './text-chart.ts'

const TO_WRITE: readonly (readonly [title: string, question: string])[] = [
  ['Summary', 'What happened, in three sentences for somebody who was not there?'],
  ['Cause', 'What triggered the outage, and which weakness made it so large?'],
  ['Detection', 'What showed the cause first, and what misled you?'],
  ['What went well', 'Which spare, tool or habit limited the damage?'],
  ['What went badly', 'Where was time lost? Name conditions, not people.'],
  ['Actions', 'What prevents it, or makes it shorter? Give each action an owner and a date.'],
]

/** Times of day are in `timeZone`, by default that of this computer. */
export function postMortem(debriefing: Debriefing, timeZone?: string): string {
  // The story of an incident already has its summary and its cause.
  const open = debriefing.incident ? TO_WRITE.slice(2) : TO_WRITE
  const blocks = [
    ...reportOf(debriefing, timeZone),
    ...open.flatMap(([title, question]) => [heading(1, title), text(`To write: ${question}`)]),
  ]
  return (
    [`# Post-mortem: ${escaped(debriefing.title)}`, ...blocks.map(markdownOf)].join('\n\n') + '\n'
  )
}

function markdownOf(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `${'#'.repeat(block.level + 1)} ${escaped(block.text)}`
    case 'text':
      return escaped(block.text)
    case 'list':
      return block.items.map((item) => `- ${escaped(item)}`).join('\n')
    case 'terms':
      return block.items.map(([term, words]) => `- **${term}.** ${escaped(words)}`).join('\n')
    case 'chart':
      return `\`\`\`text\n${textChart(block.chart, block.from, block.to)}\n\`\`\`\n\n${escaped(block.text)}`
    case 'table':
      return tableOf([block.head, ...block.rows].map((row) => row.map(cellOf)))
  }
}

/** One long command must not widen all rows of its table. */
const WIDEST = 90

/** The columns are aligned, so that the table is readable in a terminal, too. */
function tableOf([head = [], ...rows]: readonly (readonly string[])[]): string {
  const widths = head.map((_, i) =>
    Math.min(WIDEST, Math.max(...[head, ...rows].map((row) => row[i]?.length ?? 0))),
  )
  return [head, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |`)
    .join('\n')
}

/** Names, notes and commands come from the lab, and must stay text in a Markdown viewer and in a terminal. */
const escaped = (words: string): string =>
  words
    .replace(/\p{Cc}/gu, ' ')
    .replace(/(?<!`)`[^`]+`(?!`)|[\\`*_[\]<>|~&#$]/g, (found) =>
      found.length > 1 ? found : `\\${found}`,
    )

/** In a table, a bar ends the cell even inside code. */
const cellOf = (words: string): string =>
  escaped(words).replace(/(\\*)\|/g, (all, slashes: string) =>
    slashes.length % 2 ? all : `${slashes}\\|`,
  )

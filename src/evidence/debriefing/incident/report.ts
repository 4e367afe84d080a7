/** Puts the account of an incident into words. */
import { type Block, type Clock, heading, table, text } from '../blocks.ts'
import type { Incident, Moment } from '../facts.ts'
import { RESULTS } from './index.ts'

export function incidentBlocks(
  { epoch, story, chart, tests, timeline }: Incident,
  clock: Clock,
  authorOf: (moment: Moment) => string,
): Block[] {
  const testRows = tests.map(({ began, result, strikes, verdict }, i) => [
    `Test ${i + 1}, ${clock(began)}`,
    strikes.join('. ') || 'Nothing: it ended before its trigger',
    `${RESULTS[result].replace(/^./, (first) => first.toUpperCase())}. ${verdict}`,
  ])
  const rows = timeline.map((moment) => [
    clock(moment.at),
    moment.step ? `(${moment.step}) ${moment.text}` : moment.text,
    authorOf(moment),
  ])
  return [
    heading(1, epoch > 1 ? `The story, after reset ${epoch - 1}` : 'The story'),
    {
      kind: 'terms',
      items: [
        ['Trigger', story.trigger],
        ['Root cause', story.rootCause],
        ['Impact', story.impact],
        ['What ended it', story.endedBy],
        ['Prevention', story.prevention],
      ],
    },
    heading(1, 'What users saw'),
    {
      kind: 'chart',
      chart,
      from: clock(chart.began),
      to: clock(chart.ended),
      text: `The share of ${chart.of} that failed or were slow. The numbers are the steps of the timeline.`,
    },
    heading(1, 'Tests of the prevention'),
    text(
      'In a test, the lab repeats the trigger at another time and place, and nothing may be done by hand.',
    ),
    ...(tests.length > 0
      ? table(['Test', 'What struck', 'Result'], testRows)
      : [text('No test has run.')]),
    heading(1, 'Timeline'),
    ...table(['Time', 'Event', 'Source'], rows),
  ]
}

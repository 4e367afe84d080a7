/** Pauses the learners' labs until the class continues. */
import { el } from '../../elements/dom.ts'
import type { Desk } from '../desk.ts'
import { openDialog } from '../dialog.ts'
import { field, timeInput, timeOf } from '../fields.ts'

/** The dialog suggests tomorrow at this hour. */
const MORNING_HOUR = 9

export function openPauseDialog(desk: Desk) {
  const { title, endsAt, continuesAt } = desk.state()
  const tomorrow = new Date()
  tomorrow.setHours(24 + MORNING_HOUR, 0, 0, 0)
  const until = timeInput(continuesAt ?? tomorrow.toISOString())
  until.required = true
  const end = timeInput(endsAt)
  const shownEnd = end.value
  openDialog({
    title: `Pause “${title}”`,
    content: [
      el(
        'p',
        {},
        'The learners’ labs are paused now, and nothing is deleted. Learners see when the class continues, and can still read the lessons.',
      ),
      field('The class continues', until),
      field('End', end, 'If the class would end during the pause, choose a later end.'),
    ],
    accept: 'Pause the class',
    action: async () => {
      const later = end.value !== shownEnd && { endsAt: timeOf(end) }
      await desk.change('/change', { pausedUntil: timeOf(until), ...later })
      return undefined
    },
  })
}

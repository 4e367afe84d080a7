/** Words verdicts for a learner whose lab is over. All functions are pure. */
import type { AssignedGrade } from '../../../wire/homework-api.ts'
import type { TaskResult } from '../../../wire/results.ts'

/** A verdict says what happened, then what to do. The second part begins with one of these words, or has a command of `lab`. */
const INSTRUCTION = new RegExp(
  '`lab |^(' +
    `Add Afterwards Answer Ask Bring Build Change Check Compact Compare Configure Correct Count Create Defragment Delete
    Disarm Disconnect Do End Fill Find First Follow Forbid Freeze Give If Keep Kill Leave Let Look Lose Make Measure Move
    Name Open Or Otherwise Play Power Promote Put Read Reload Remove Repair Replace Reset Restart Restore Return Run Scale
    See Send Set Solve Start Stop Store Take Then To Try Uncordon Update Use Wait Watch`.replace(
      /\s+/g,
      '|',
    ) +
    ')[ ,]',
)

const NOT_DONE = 'This task was not done.'

export function verdictWords(verdict: Pick<TaskResult, 'status' | 'code' | 'message'>): string {
  const { status, code, message } = verdict
  if (status === 'error')
    return 'The lab could not observe this task, so it has no verdict. Tell your instructor.'
  if (code === 'unanswered') return 'You did not answer this question.'
  if (code === 'not-graded') return NOT_DONE
  const sentences = message.replace(/[\s\p{Cc}]+/gu, ' ').split(/(?<=[.?!]) (?=[A-Z`])/)
  const seen = status === 'pass' ? sentences : sentences.filter((each) => !INSTRUCTION.test(each))
  const words = seen
    .join(' ')
    .replace(/(?<!,|\band) yet\b/g, '')
    .replaceAll('`', '')
  return words.trim() || (status === 'pass' ? 'Passed.' : NOT_DONE)
}

/** The grade with the verdicts that cost points. It is one line, because it becomes a cell of a gradebook. */
export function commentOf({ summary, tasks }: AssignedGrade): string {
  const missed = tasks.filter(({ points, max }) => points < max)
  return [
    summary,
    ...(missed.length > 0 ? ['This was missing at the time of the hand-in:'] : []),
    ...missed.map(({ title, words }) => `“${title}”: ${words}`),
  ].join(' ')
}

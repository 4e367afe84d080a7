/** Questions with a limited number of tries, so that guessing through all answers earns nothing. */
import {
  type GraderContext,
  type Reader,
  type Said,
  type Verdict,
  agreed,
  fail,
  judgeAnswer,
  understoodAnswers,
} from '../../src/grading/index.ts'

export interface LimitedQuestion<T> {
  readonly task: string
  readonly tries: number
  /** When the question could first be answered. Earlier answers are not judged, and use no try. */
  readonly sinceMs: number
  readonly read: Reader<T>
  readonly judge: (answer: Said<T>) => Verdict
}

/** Judges the last answer. An answer that was not understood, or that repeats an earlier one, uses no try. */
export function withTries<T>(
  context: GraderContext,
  question: LimitedQuestion<T>,
): Promise<Verdict> {
  const { task, tries, sinceMs, read, judge } = question
  return judgeAnswer(context, task, read, (last) => {
    if (last.ms < sinceMs) {
      return fail('answered-too-early', 'That answer came too early to count. Answer again.')
    }
    const used = wrongTries(context, question)
    if (used >= tries) {
      return fail(
        'no-tries-left',
        `All ${tries} tries were wrong, so this task earns no points. You can continue with the drills.`,
      )
    }
    const verdict = judge(last)
    if (verdict.status === 'pass') return verdict
    const left = tries - used
    const message = `${verdict.message} You have ${left} ${agreed(left, 'try', 'tries')} left.`
    return { ...verdict, message }
  })
}

/** How many different wrong answers were given before the first right one. */
function wrongTries<T>(
  context: GraderContext,
  { task, sinceMs, read, judge }: LimitedQuestion<T>,
): number {
  const wrong = new Set<string>()
  for (const answer of understoodAnswers(context, task, read)) {
    if (answer.ms < sinceMs) continue
    if (judge(answer).status === 'pass') break
    wrong.add(JSON.stringify(answer.said))
  }
  return wrong.size
}

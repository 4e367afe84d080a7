import { expect, test } from 'vitest'
import { feedbackOf } from './feedback.ts'
import { gradeOf } from './outcome.ts'

test('feedback says what happened, and not what to do in a lab that has ended', () => {
  const message = 'cp-1 is still cut off. Undo what you did to its network.'
  const verdicts = [{ id: 'back', status: 'fail', code: 'cut-off', message, points: 0 }] as const
  const grade = gradeOf({ verdicts }, [{ id: 'back', title: 'Back', points: 1, kind: 'do' }], 0)
  expect(feedbackOf(grade)).toMatch(/“Back” \(back\): cp-1 is still cut off\.$/)
  expect(grade.tasks[0]?.message).toBe(message)
})

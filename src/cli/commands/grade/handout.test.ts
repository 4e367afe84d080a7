import { expect, test } from 'vitest'
import { labSummary, loadLab } from '../../../grading/labs/load.ts'
import { checkoutDir } from '../../../lib/paths.ts'
import { halab } from '../../testing/scripted-agent.ts'
import { handoutText } from './handout-text.ts'

const { spec } = await loadLab(checkoutDir, 'tour')

test('a handout has the tasks, the terms and how to answer, but no hint', async () => {
  const terms = ['--deadline', '2 March,\n18:00', '--late', '<b>Half</b> the points']
  const { status, stdout, stderr } = await halab(['handout', 'tour', ...terms])
  expect(status).toBe(0)
  for (const { id, title } of spec.tasks) expect(stdout).toContain(`**${title}** (\`${id}\``)
  expect(stdout).toContain('**Deadline:** 2 March, 18:00\n\n**Late work:** \\<b\\>Half\\</b\\> the')
  expect(stdout.match(/^lab answer .*/gm)).toEqual(['lab answer find-leader VALUE'])
  expect(stdout).not.toContain('halab record')
  const hints = spec.tasks.flatMap((task) => Object.values(task.hints).flat())
  expect(hints.filter((hint) => stdout.includes(hint))).toEqual([])
  expect(stderr).toContain('The solution of tour is public')
})

test('students are not sent to their own machines for a lab that they do not have', () => {
  const homework = { lab: labSummary(spec), isBuiltIn: false, recordings: true } as const
  expect(handoutText(homework)).toMatch(/halab record .*Ask your instructor[^\n]*\n$/s)
  expect(handoutText({ ...homework, practise: 'In room 4.' })).toMatch(/practise\n\nIn room 4.\n$/)
})

test('an unknown lab is refused', async () => {
  const { status, stderr } = await halab(['handout', '../tour'])
  expect([status, stderr]).toEqual([2, expect.stringContaining('unknown-lab')])
})

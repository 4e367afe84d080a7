/** Two members of a team work in one real lab. */
import type { Evidence } from '../src/wire/evidence.ts'
import { openClass } from './support/class.ts'
import { type Halab, startHalab } from './support/halab.ts'
import { expectPassed, terminalText, type } from './support/lab.ts'
import { learnerAtLesson } from './support/teams.ts'
import { expect, test } from './support/test.ts'

const READY = { timeout: 180_000 }

let school: Halab
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startHalab()
})
test.afterAll(() => school.stop())

test('a team shares a real lab, and its evidence says who did what', async ({ page, browser }) => {
  test.setTimeout(500_000)
  await page.goto(await school.link('/class/'))
  await page.locator('.opening-form').waitFor()
  const { code } = await openClass(page, 'HA day')
  const { origin } = new URL(page.url())
  const ann = await learnerAtLesson(browser, origin, { code, name: 'Ann' })
  const ben = await learnerAtLesson(browser, origin, { code, name: 'Ben' })
  await school.cli('class', 'teams', 'split', '2')

  await ann.getByRole('button', { name: 'Start lab' }).click()
  for (const member of [ann, ben]) {
    await expect(member.locator('.head-state')).toHaveText(/^ready/, READY)
    await expect(member.locator('lab-panels .xterm')).toHaveCount(1)
  }
  const run = await ann.locator('.head-name').innerText()
  await expect(ben.locator('.head-name')).toHaveText(run)

  const holder = `kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}'`
  await type(ann, `lab answer find-leader $(${holder} | cut -d_ -f1)`)
  await expectPassed(ben, 'find-leader')
  expect(await terminalText(ben)).not.toContain('find-leader')
  await type(ben, 'ssh cp-1 lab kill cp-2/kube-controller-manager')

  const text = await school.cli('evidence', run, '--json')
  const deeds = text
    .split('\n')
    .map((line) => JSON.parse(line) as Evidence)
    .filter((line) => line.kind === 'answer' || line.kind === 'fault')
  expect(deeds.map((line) => [line.kind === 'fault' ? line.by : line.kind, line.seat])).toEqual([
    ['answer', 1],
    ['learner', 2],
  ])
  expect(text).not.toMatch(/\b(Ann|Ben)\b/)
  for (const member of [ann, ben]) await member.context().close()
})

/** Split lessons, folded blocks, predictions and reference pages, in a small course beside a simulated lab. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { createLab } from '../src/course/own/new-lab.ts'
import { openFakeLab } from './support/fake-lab.ts'
import { runButton } from './support/folds.ts'
import { type Halab, startHalab } from './support/halab.ts'
import { expect, expectAccessible, test } from './support/test.ts'

const FILES = {
  tour: `---
title: First part
lab: tour
sidebar: { order: 1 }
---

<Predict id="waits" question="Does it wait?" options={['Yes', 'No']} answer="Yes" task="stop-scheduler">
No scheduler chooses a node.
</Predict>

<Task id="stop-scheduler" title="Stop it" />

\`\`\`bash run fold
lab kill cp-1/kube-scheduler
\`\`\`
`,
  second: `---
title: Second part
lab: tour
continues: start/tour
sidebar: { order: 2 }
---

<Predict id="moved" question="Which phase?" options={['Pending', 'Running']} answer="Pending" />

<Task id="phase" title="Name the phase" />
`,
  words: `---
title: Words
reference: true
sidebar: { order: 3 }
---

| Part | Its work | How many act | If one is lost | Longest pause |
| - | - | - | - | - |
| scheduler | chooses nodes | one | new Pods wait | 22 s |
`,
  last: '---\ntitle: Last\nsidebar: { order: 4 }\n---\n',
}
const LAB = {
  topology: { controlPlanes: 1, workers: 1, etcd: 'stacked', balancers: 1 },
  tasks: [
    { id: 'stop-scheduler', title: 'Stop it', points: 1, kind: 'do' },
    { id: 'phase', title: 'Name the phase', points: 1, kind: 'do' },
  ],
} as const

let course: string
let own: Halab

test.beforeAll(async () => {
  test.setTimeout(600_000)
  course = await mkdtemp(join(tmpdir(), 'halab-course-'))
  await createLab({ id: 'tour', course, module: 'start' })
  for (const [name, text] of Object.entries(FILES))
    await writeFile(join(course, `content/start/${name}.mdx`), text)
  own = await startHalab({ course })
})

test.afterAll(async () => {
  await own.stop()
  await rm(course, { recursive: true })
})

const done = (page: Page) => page.locator('.lab-done')

test('the tasks of the first part lead to the second, which has the same lab and terminal', async ({
  page,
}) => {
  const lab = await openFakeLab(page, await own.link('/start/tour/'), LAB)
  const terminal = await page.locator('.xterm').elementHandle()
  await expect(page.getByText('lab kill cp-1/kube-scheduler')).toBeHidden()
  await (await runButton(page, 'Run in workstation')).click()
  await expect.poll(() => lab.terminal().blocks.length).toBe(1)

  lab.pass('stop-scheduler')
  await expect(done(page).getByRole('status')).toHaveText('The tasks of this part are passed.')
  await done(page).getByRole('link', { name: 'Next part: Second part' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Second part')
  await expect(page.locator('.continues').first().getByRole('link')).toHaveText('First part')
  await expect(done(page).getByRole('link')).toBeHidden()
  expect(await terminal?.evaluate((element) => element.isConnected)).toBe(true)
  expect(lab.terminals).toHaveLength(1)
  await expectAccessible(page)

  lab.pass('stop-scheduler', 'phase')
  await expect(done(page).getByRole('status')).toHaveText('All 2 tasks are passed.')
  await expect(done(page).getByRole('link')).toHaveText(/^Next lesson: Last/)
})

test('the answer of a prediction opens with its task, and can always be opened by hand', async ({
  page,
}) => {
  const lab = await openFakeLab(page, await own.link('/start/tour/'), LAB)
  await expect(page.locator('.xterm')).toBeVisible()
  const why = page.getByText('No scheduler chooses a node.')
  const words = page.locator('.predict-words')
  await page.getByText('Show the answer').press('Enter')
  await expect(why, 'without a choice').toBeVisible()
  await page.getByText('Show the answer').press('Enter')

  await page.getByRole('radio', { name: 'No' }).check()
  await expect(words).toContainText('Saved.')
  await expect(why).toBeHidden()
  lab.pass('stop-scheduler')
  await expect(words).toHaveText('Your prediction was not right.')
  await expect(why).toBeVisible()

  // After a reload, the simulated lab has no passed tasks, as after a reset.
  await page.reload()
  await expect(words).toContainText('Saved.')
  await page.getByText('Show the answer').click()
  await expect(words).toHaveText('Your prediction was not right.')
})

test('a prediction from before the split is shown in the second part', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('halab:predict:/start/tour/moved', 'Pending'))
  await page.goto(await own.link('/start/second/'))
  await expect(page.locator('.predict-words')).toHaveText('Your prediction was right.')
})

test('a reference page is listed but not counted, and its table scrolls by keyboard', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(await own.link('/'))
  await expect(page.locator('.progress .words')).toHaveText('0 of 1 labs')
  await expect(page.getByRole('button', { name: /^Start lab/ })).toHaveCount(1)
  await page.getByRole('link', { name: 'Words' }).click()
  await expect(page.locator('.kicker')).toHaveText('Start · reference')
  const table = page.getByRole('table')
  await table.press('ArrowRight')
  await expect.poll(() => table.evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0)
  await expectAccessible(page)

  await page.getByRole('link', { name: /^My progress/ }).click()
  await expect(page.locator('[data-tally=lessons]')).toHaveText('0 of 3')
  await expect(page.locator('[data-tally=labs]')).toHaveText('0 of 1')
  const stored = await page.evaluate(async () => (await fetch('/api/progress')).text())
  expect(stored).not.toContain('start/words')
})

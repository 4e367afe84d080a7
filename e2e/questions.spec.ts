import type { Locator, Page } from '@playwright/test'
import { openFakeLab } from './support/fake-lab.ts'
import { expect, expectAccessible, test } from './support/test.ts'

const LESSON = '/leader-election/one-acts/'
const CRASH = '/leader-election/failover-measured/'
const question = (page: Page, id: string) => page.locator(`[data-question="${id}"]`)
const answer = (card: Locator) => card.getByRole('button', { name: 'Answer' })
const verdict = (card: Locator) => card.locator('.question-verdict')

test('a single-choice question works by keyboard, explains the answer and keeps it', async ({
  page,
  halab,
}) => {
  await page.goto(await halab.link(LESSON))
  const card = question(page, 'nobody-leads')
  await expect(card.getByText('The answer')).toBeHidden()
  await answer(card).press('Enter')
  await expect(verdict(card)).toHaveText('Choose one first.')
  await expect(card.getByRole('radio').first()).toBeFocused()
  await page.keyboard.press('Space')
  await answer(card).press('Enter')
  await expect(verdict(card)).toContainText('Not right')
  await expect(card.getByText('no scheduler chooses a node')).toBeVisible()
  await expectAccessible(page)

  await card.getByRole('radio', { name: 'New Pods stay Pending' }).press('Space')
  await expect(verdict(card)).toBeEmpty()
  await expect(card.getByText('no scheduler chooses a node')).toBeHidden()
  const kept = page.waitForResponse((response) => response.url().includes('/questions/'))
  await answer(card).press('Enter')
  await expect(verdict(card)).toHaveText('Right.')
  expect((await kept).status()).toBe(204)

  // Delete the answers that this browser has stored. It must now show the answer that the server has stored.
  await page.evaluate(() => localStorage.clear())
  await page.reload()
  await expect(verdict(card)).toHaveText('Right.')
  await expect(card.getByRole('radio', { name: 'New Pods stay Pending' })).toBeChecked()
})

test('a multiple-choice question and a number with a unit are judged', async ({ page, halab }) => {
  // Open the lesson by a link on another page, so that the code for questions is loaded only after the click.
  await page.goto(await halab.link('/'))
  await page.locator('.course summary', { hasText: 'Leader election' }).click()
  await page
    .locator('main')
    .getByRole('link', { name: /^Leader election and Leases/ })
    .click()
  const several = question(page, 'all-at-once')
  await expect(several).toHaveCSS('display', 'block')
  await several.getByRole('checkbox', { name: 'kube-apiserver' }).check()
  await answer(several).click()
  await expect(verdict(several)).toHaveText('Not right: you chose 1 of the 2 right options.')
  await several.getByRole('checkbox', { name: 'kubelet' }).check()
  await answer(several).click()
  await expect(verdict(several)).toHaveText('Right.')

  const number = question(page, 'nobody-acts')
  const field = number.getByRole('textbox', { name: 'Your answer, in s' })
  await field.fill('soon')
  await field.press('Enter')
  await expect(verdict(number)).toContainText('soon is not a number of seconds')
  await expect(field).toHaveAttribute('aria-invalid', 'true')
  await field.fill('3,0')
  await field.press('Enter')
  await expect(verdict(number)).toHaveText('Right.')
  await page.reload()
  await expect(field).toHaveValue('3,0')
})

test('a question says so if the code that checks numbers cannot be loaded', async ({
  page,
  halab,
  complaints,
}) => {
  await page.route('**/_astro/numbers.*.js', (route) => route.abort())
  await page.goto(await halab.link(LESSON))
  const number = question(page, 'nobody-acts')
  await number.getByRole('textbox').fill('3')
  await answer(number).click()
  await expect(verdict(number)).toContainText('Reload the page')
  // Ignore the error that the browser has logged for the failed request.
  complaints.splice(0)
})

test('items can be put in order by keyboard, and a screen reader announces the order', async ({
  page,
  halab,
}) => {
  await page.goto(await halab.link(CRASH))
  const card = question(page, 'order-of-a-crash')
  const items = card.locator('.question-order [data-item]')
  const right = await card.locator('.question-answer li').allTextContents()
  await answer(card).click()
  await expect(verdict(card)).toContainText('are in the right place')
  await expectAccessible(page)

  for (const [place, words] of right.map((text) => text.trim()).entries()) {
    const up = items.filter({ hasText: words }).getByRole('button', { name: /^Move up/ })
    await up.focus()
    const at = (await items.allTextContents()).findIndex((text) => text.includes(words))
    for (let step = at; step > place; step -= 1) await page.keyboard.press('ArrowUp')
    await expect(up).toBeFocused()
    if (at > place)
      await expect(card.locator('.question-moved')).toHaveText(
        `${words} is now ${place + 1} of ${right.length}`,
      )
  }
  await answer(card).press('Enter')
  await expect(verdict(card)).toHaveText('Right.')
  await page.reload()
  await expect(items.first()).toContainText(right[0]?.trim() ?? '')
})

test('without JavaScript, a question is readable and its answer can be opened', async ({
  browser,
  halab,
}) => {
  const context = await browser.newContext({ javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto(await halab.link(LESSON))
  const card = question(page, 'nobody-leads')
  await expect(answer(card)).toBeHidden()
  await expect(card.getByText('no scheduler chooses a node')).toBeHidden()
  await card.getByText('The answer').click()
  await expect(card.getByText('no scheduler chooses a node')).toBeVisible()
  await context.close()
})

const TASKS = [
  { id: 'find-leader', title: 'Who leads?', points: 1, kind: 'question' },
  {
    id: 'use-kubectl',
    title: 'What stops?',
    points: 1,
    kind: 'question',
    choices: ['Reads', 'Writes', 'Nothing'],
  },
] as const

test('question tasks offer choices and show errors next to them', async ({
  page,
  halab,
  complaints,
}) => {
  const refuse = { code: 'lab-not-ready', message: 'The lab is not ready', hint: 'Answer later' }
  await openFakeLab(page, await halab.link('/start/welcome/'), {
    topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
    tasks: TASKS,
    refuse,
  })
  const card = page.locator('lab-task article[data-task="use-kubectl"]')
  const problem = card.locator('form .task-problem')
  await card.getByRole('button', { name: 'Answer' }).press('Enter')
  await expect(problem).toHaveText('Choose one first.')
  const group = card.getByRole('group', { name: 'Answer to “What stops?”' })
  await expect(group.getByRole('radio').first()).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await expect(group.getByRole('radio', { name: 'Writes' })).toBeChecked()
  await expect(problem).toBeEmpty()
  await page.keyboard.press('Enter')
  await expect(problem).toHaveText('The lab is not ready. Answer later.')
  await expectAccessible(page)
  await expect(page.locator('.error-box:visible')).toHaveCount(0)

  const typed = page.locator('lab-task article[data-task="find-leader"]')
  await expect(typed.getByRole('textbox')).toHaveAccessibleDescription(
    /^A name or a number, in any form/,
  )
  await typed.getByRole('button', { name: 'Answer' }).click()
  await expect(typed.locator('form .task-problem')).toHaveText('Type your answer first.')
  await expect(typed.getByRole('textbox')).toBeFocused()
  // Ignore the errors that the browser has logged for requests that only a real lab answers.
  complaints.splice(0)
})

import type { Page } from '@playwright/test'
import { endLab, openLab, expectPassed, task, terminalText, type } from './support/lab.ts'
import { expect, expectAccessible, test } from './support/test.ts'

/** All tests use the same lab. Each test finds the lab running, as a returning reader does. */
test.describe.configure({ mode: 'serial' })

let page: Page

test.beforeAll(async ({ browser, halab }) => {
  test.setTimeout(300_000)
  page = await openLab(browser, await halab.link('/start/welcome/'))
})

test.afterAll(async () => {
  await endLab(page)
  await page.context().close()
})

test('the map shows the leaders and is accessible in both themes', async () => {
  await expect(page.locator('lab-map .row[data-tone=lead]')).toHaveCount(3)
  await expect(page.locator('.quorum')).toHaveText('quorum holds: 3 of 3, needs 2')
  await expect(page.locator('.link-label.entry')).toHaveText(/^writes ok/)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    await expectAccessible(page)
  }
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' })
})

test('a run button types its command into the workstation terminal', async () => {
  await page.getByRole('button', { name: 'Run in workstation' }).first().click()
  await expect.poll(() => terminalText(page)).toMatch(/kube-scheduler\s+cp-\d_/)
})

test('a run button opens a new shell if the last one has ended', async () => {
  await page.locator('.panel:not([hidden]) .xterm-helper-textarea').focus()
  await page.keyboard.type('exit')
  await page.keyboard.press('Enter')
  const ended = page.getByText(/^The shell ended with exit status/)
  await expect(ended).toBeVisible()
  await page.getByRole('button', { name: 'Run in workstation' }).first().click()
  await expect(ended).toHaveCount(0)
  await expect(page.getByRole('tab')).toHaveText([/^Tasks/, 'workstation'])
  await expect.poll(() => terminalText(page)).toMatch(/kube-scheduler\s+cp-\d_/)
})

test('a pasted block waits for Enter, and the page says so', async () => {
  await page.getByRole('button', { name: 'Paste in workstation' }).first().click()
  await expect(page.locator('.news')).toContainText('press Enter there to run it')
  await expect.poll(() => terminalText(page)).toMatch(/\$ lab kill cp-2\/kube-scheduler\s*$/)
  await page.locator('.panel:not([hidden]) .xterm-helper-textarea').focus()
  await page.keyboard.press('Control+c')
})

test('a terminal keeps its shell and its screen after a reload', async () => {
  await type(page, 'kept=still-here')
  const before = await terminalText(page)
  await page.reload()
  await expect(page.locator('.xterm')).toBeVisible()
  await expect.poll(() => terminalText(page)).toContain(before.trimEnd().slice(-60))
  expect(await type(page, 'echo $kept')).toBe('still-here')
})

test('a terminal stays open when the page changes', async () => {
  const terminal = await page.locator('.xterm').elementHandle()
  await page.getByRole('link', { name: 'halab' }).click()
  await expect(page.locator('.xterm')).toBeHidden()
  await expect(page.locator('lesson-state[data-state=running]')).toHaveCount(1)
  await page.locator('.course summary').first().click()
  await page
    .locator('main')
    .getByRole('link', { name: /^Welcome/ })
    .click()
  await expect(page.locator('.xterm')).toBeVisible()
  expect(await terminal?.evaluate((element) => element.isConnected)).toBe(true)
  expect(await type(page, 'echo $kept')).toBe('still-here')
})

test('a lab keeps running while another lesson is open', async () => {
  await page.getByRole('button', { name: 'Contents' }).click()
  await page
    .locator('#starlight__sidebar')
    .getByRole('link', { name: 'Leader election and Leases' })
    .click()
  await expect(page.locator('.other-run')).toContainText('The lab tour-')
  await page.goBack()
  await expect(page.locator('.xterm')).toBeVisible()
  expect(await type(page, 'echo $kept')).toBe('still-here')
})

test('pressing Escape twice leaves a terminal, and arrow keys move between tabs', async () => {
  await page.locator('.xterm-helper-textarea').focus()
  const tab = page.getByRole('tab', { name: 'workstation' })
  await page.keyboard.press('Escape')
  await page.keyboard.press('Escape')
  await expect(tab).toBeFocused()
  await page.keyboard.press('ArrowLeft')
  const tasks = page.getByRole('tab', { name: /^Tasks/ })
  await expect(tasks).toBeFocused()
  await expect(page.getByRole('tabpanel', { name: /^Tasks/ })).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('ArrowRight')
  await expect(tab).toHaveAttribute('aria-selected', 'true')
})

test('a node’s menu opens its terminal by keyboard', async () => {
  await page.getByRole('button', { name: /^cp-2: / }).press('Enter')
  const menu = page.getByRole('menu', { name: 'cp-2' })
  await expect(menu.getByRole('menuitem').first()).toBeFocused()
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tab', { name: 'cp-2' })).toHaveAttribute('aria-selected', 'true')
  await expect.poll(() => terminalText(page, 'cp-2')).toContain('root@cp-2')
  await page.getByRole('tab', { name: 'workstation' }).click()
})

test('a component’s menu shows its log in a terminal on its node', async () => {
  await page.getByRole('button', { name: /^etcd on cp-3: / }).press('Enter')
  await page.getByRole('menuitem', { name: 'Show its log' }).click()
  await expect(page.getByRole('tab', { name: 'cp-3' })).toHaveAttribute('aria-selected', 'true')
  await expect.poll(() => terminalText(page, 'cp-3')).toMatch(/crictl logs[^]*"level":/)
  await page.getByRole('tab', { name: 'workstation' }).click()
})

test('a fault from the map ends a process, and the map and a message report it', async () => {
  const row = page.getByRole('button', { name: /^kube-scheduler on cp-2: / })
  await row.press('Enter')
  await page.getByRole('menuitem', { name: 'Kill (SIGKILL)' }).click()
  // The page shows either the message of the event or, a little later, the message of the verdict.
  await expect(page.locator('.news')).toContainText(
    /kube-scheduler on cp-2 (was killed|was ended by SIGKILL)/,
  )
  await expectPassed(page, 'kill-and-return')
})

test('hints appear one at a time and stay after a reload', async () => {
  const card = task(page, 'use-kubectl')
  await card.getByRole('button', { name: 'Hint' }).click()
  await expect(card.locator('.task-hints li')).toHaveCount(1)
  await card.getByRole('button', { name: /^Hint 2 of/ }).click()
  await expect(card.locator('.task-hints li')).toHaveCount(2)
  await page.reload()
  await expect(card.locator('.task-hints li')).toHaveCount(2)
})

test('a lab can be paused and resumed', async () => {
  const head = page.locator('.dock-head')
  await head.getByRole('button', { name: 'Pause' }).click()
  await expect(page.locator('.head-state')).toHaveText(/^paused/)
  await head.getByRole('button', { name: 'Resume' }).click()
  await expect(page.locator('.head-state')).toHaveText(/^ready/)
})

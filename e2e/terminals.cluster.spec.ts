import type { Page } from '@playwright/test'
import { endLab, openLab, terminalText, type } from './support/lab.ts'
import { expect, expectAccessible, test } from './support/test.ts'

/** All tests use the same lab. Each test finds the lab as the previous test left it. */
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

const tab = (name: string | RegExp) => page.getByRole('tab', { name })
const panel = (name: string | RegExp) => page.getByRole('tabpanel', { name })
/** Returns the number of columns that the visible shell has. */
const columns = async () => Number(await type(page, 'tput cols'))

test('tasks can be shown beside the terminal by keyboard, and both are accessible', async () => {
  const whole = await columns()
  await tab(/^Tasks/).focus()
  await page.keyboard.press('Shift+F10')
  await expect(page.getByRole('menuitem', { name: 'Show beside the other tabs' })).toBeFocused()
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(panel(/^Tasks/)).toBeVisible()
  await expect(panel('workstation')).toBeVisible()
  await expect(tab(/^Tasks/)).toBeFocused()
  await expect.poll(columns).toBeLessThan(whole * 0.6)
  await expectAccessible(page)
})

test('the divider moves with the arrow keys, and the layout is kept after a reload', async () => {
  const edge = page.getByRole('separator', { name: 'Width of the first half' })
  await edge.focus()
  for (let press = 0; press < 5; press += 1) await page.keyboard.press('ArrowRight')
  await expect(edge).toHaveAttribute('aria-valuenow', '60')
  await page.reload()
  await expect(panel(/^Tasks/)).toBeVisible()
  await expect(panel('workstation')).toBeVisible()
  await expect(edge).toHaveAttribute('aria-valuenow', '60')
})

test('a terminal opens in the half whose button was clicked', async () => {
  const beside = page.getByRole('tablist', { name: 'Second group of tasks and terminals' })
  await page.getByRole('button', { name: 'Open a terminal' }).nth(1).click()
  await page.getByRole('menuitem', { name: 'cp-1' }).click()
  await expect(beside.getByRole('tab')).toHaveText([/^Tasks/, 'cp-1'])
  await expect.poll(() => terminalText(page, 'cp-1')).toContain('root@cp-1')
})

test('the two halves are stacked when the dock is narrow', async () => {
  await page.setViewportSize({ width: 1000, height: 900 })
  await expect(page.getByRole('separator', { name: 'Height of the first half' })).toBeVisible()
  const [upper, lower] = await Promise.all(
    ['workstation', 'cp-1'].map((name) => panel(name).boundingBox()),
  )
  expect(lower?.y).toBeGreaterThan((upper?.y ?? Infinity) + (upper?.height ?? 0))
  await page.setViewportSize({ width: 1440, height: 900 })
})

test('a terminal can be renamed, and an empty name restores the default', async () => {
  const field = page.getByRole('textbox', { name: 'Name of the terminal on cp-1' })
  await tab('cp-1').dblclick()
  await field.fill('watching etcd')
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(tab('watching etcd')).toBeFocused()
  await page.reload()
  await expect(tab('watching etcd')).toBeVisible()
  await expect(page.getByLabel('Terminal watching etcd on cp-1')).toBeAttached()

  await tab('watching etcd').focus()
  await page.keyboard.press('F2')
  await field.fill('something else')
  await page.keyboard.press('Escape')
  await expect(tab('watching etcd')).toBeFocused()
  await page.keyboard.press('F2')
  await field.fill('')
  await page.keyboard.press('Enter')
  await expect(tab('cp-1')).toBeFocused()
})

test('leaving the split view puts all tabs in one strip again', async () => {
  await tab('workstation').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Leave the split view' }).click()
  await expect(page.getByRole('tablist')).toHaveCount(1)
  await expect(page.getByRole('tab')).toHaveText([/^Tasks/, 'workstation', 'cp-1'])
  await expect(tab('workstation')).toHaveAttribute('aria-selected', 'true')
  await page.reload()
  await expect(tab('workstation')).toHaveAttribute('aria-selected', 'true')
  await expect(page.getByRole('tablist')).toHaveCount(1)
})

test('a second click on its button closes a menu', async () => {
  const options = page.getByRole('button', { name: 'Terminal options' })
  const menu = page.getByRole('menu', { name: 'Terminals' })
  await options.click()
  await expect(menu).toBeVisible()
  await options.click()
  await expect(menu).toBeHidden()
})

test('a terminal can be closed from its tab', async () => {
  await page.getByRole('button', { name: 'Open a terminal' }).click()
  await page.getByRole('menuitem', { name: 'cp-2' }).click()
  await expect.poll(() => terminalText(page, 'cp-2')).toContain('root@cp-2')
  await tab('cp-2').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Close this terminal' }).click()
  await expect(page.getByRole('tab')).toHaveText([/^Tasks/, 'workstation', 'cp-1'])
  await page.reload()
  await expect(tab('cp-1')).toBeVisible()
  await expect(tab('cp-2')).toHaveCount(0)
})

test('a keyboard shortcut makes the lab fill the window and restores it', async () => {
  const lesson = page.getByRole('heading', { level: 1 })
  await page.locator('.xterm-helper-textarea').first().focus()
  await page.keyboard.press('Control+Shift+Enter')
  await expect(lesson).toBeHidden()
  await expect(page.locator('.xterm-helper-textarea').first()).toBeFocused()
  const body = await page.locator('.dock-body').boundingBox()
  expect(body).toMatchObject({ x: 0, y: 0, width: 1440, height: 900 })
  await expectAccessible(page)
  // This press of Escape is sent to the program, so the lab does not shrink.
  await page.keyboard.press('Escape')
  await expect(lesson).toBeHidden()
  await page.keyboard.press('Control+c')
  await page.keyboard.press('Control+Shift+Enter')
  await expect(lesson).toBeVisible()
  await page.getByRole('button', { name: 'Fill the window' }).click()
  await page.getByRole('button', { name: 'Back beside the lesson' }).click()
  await expect(lesson).toBeVisible()
})

const openWindow = async () => {
  const opened = page.context().waitForEvent('page')
  await page.getByRole('button', { name: 'Open in its own window' }).click()
  const own = await opened
  await expect(own.locator('.xterm').first()).toBeVisible()
  await resumed(own)
  return own
}
/** Waits until the screen is restored, because text that is typed before that is not sent. */
const resumed = (where: Page) => expect.poll(() => terminalText(where)).toContain('kept=still-here')
const elsewhere = () => page.getByRole('heading', { name: 'The lab is in another window' })

test('the lab can move to its own window and back', async () => {
  // The test needs this time for two pages, each loaded twice, and for three checks by axe.
  test.setTimeout(180_000)
  await type(page, 'kept=still-here')
  const own = await openWindow()
  const complaints: string[] = []
  own.on('pageerror', ({ message }) => complaints.push(message))
  own.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
  await expect(elsewhere()).toBeVisible()
  expect(await type(own, 'echo $kept')).toBe('still-here')
  for (const colorScheme of ['light', 'dark'] as const) {
    await own.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(own.locator('html')).toHaveAttribute('data-theme', colorScheme)
    await expectAccessible(own)
  }
  await expectAccessible(page)

  // The lesson's blocks now run in the lab's separate window.
  await page.getByRole('button', { name: 'Run in workstation' }).first().click()
  await expect.poll(() => terminalText(own)).toMatch(/kube-scheduler\s+cp-\d_/)

  // The terminal and its shell must survive a reload of either page.
  await own.reload()
  await resumed(own)
  await page.reload()
  await expect(elsewhere()).toBeVisible()
  expect(await type(own, 'echo $kept')).toBe('still-here')
  expect(complaints).toEqual([])

  const closed = own.waitForEvent('close')
  await page.getByRole('button', { name: 'Bring it back' }).click()
  await closed
  await expect(elsewhere()).toBeHidden()
  await resumed(page)
  expect(await type(page, 'echo $kept')).toBe('still-here')
})

test('closing the lab’s window brings the lab back to its lesson', async () => {
  const own = await openWindow()
  await expect(elsewhere()).toBeVisible()
  await own.close()
  await expect(elsewhere()).toBeHidden()
  await resumed(page)
  expect(await type(page, 'echo $kept')).toBe('still-here')
})

test('every page shows a running lab with a link to its lesson', async () => {
  await page.getByRole('link', { name: 'halab' }).click()
  const running = page.getByRole('group', { name: 'Running labs' })
  const link = running.getByRole('link', { name: /^tour-\w+ is running · ready$/ })
  await expect(link).toBeVisible()
  await expect(running.getByRole('button', { name: 'End' })).toBeVisible()
  await expectAccessible(page)
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(link).toBeVisible()
  await expectAccessible(page)
  await page.setViewportSize({ width: 1440, height: 900 })
  await link.click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Welcome')
  await expect(page.locator('.xterm').first()).toBeVisible()
  // On the page of the lab's own lesson, the link is not needed.
  await expect(link).toBeHidden()
})

test('several running labs are shown in a list', async () => {
  await page.route('**/api/runs', async (route) => {
    const runs = (await (await route.fetch()).json()) as object[]
    const another = { ...runs[0], name: 'quorum-demo', lab: 'etcd-quorum', state: 'booting' }
    await route.fulfill({ json: [...runs, another] })
  })
  await page.getByRole('link', { name: 'halab' }).click()
  await page.getByRole('button', { name: '2 labs are running' }).press('Enter')
  const other = page.getByRole('link', { name: 'quorum-demo is running · starting' })
  await expect(other).toHaveAttribute('href', '/etcd/quorum/')
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await expect(other).toBeHidden()
  // The page polls this route, so a request may be under way.
  await page.unrouteAll({ behavior: 'wait' })
  await page.locator('.course summary').first().click()
  await page
    .locator('main')
    .getByRole('link', { name: /^Welcome/ })
    .click()
  await expect(page.locator('.xterm').first()).toBeVisible()
})

test('the key bar types keys that a touch keyboard lacks', async () => {
  await page.getByRole('button', { name: 'Terminal options' }).click()
  await page.getByRole('menuitem', { name: 'Show a key bar' }).click()
  const bar = page.getByRole('group', { name: 'Keys for the terminal' })
  const line = bar.getByRole('textbox')
  await expect(line).toBeFocused()
  await line.fill('echo "written"-below')
  await page.keyboard.press('Enter')
  await expect.poll(() => terminalText(page)).toContain('written-below')
  await expectAccessible(page)

  // `Up` recalls the last line. After that, the line is cancelled.
  await bar.getByRole('button', { name: 'Up' }).click()
  await expect.poll(() => terminalText(page)).toMatch(/\$ echo "written"-below\s*$/)
  const ctrl = bar.getByRole('button', { name: 'Ctrl' })
  await ctrl.click()
  await expect(ctrl).toHaveAttribute('aria-pressed', 'true')
  await line.press('c')
  await expect.poll(() => terminalText(page)).toMatch(/below\^C\s+\S+\$\s*$/)
  await expect(ctrl).toHaveAttribute('aria-pressed', 'false')
  await expect(line).toHaveValue('')

  await page.getByRole('button', { name: 'Terminal options' }).click()
  await page.getByRole('menuitem', { name: 'Hide the key bar' }).click()
  await expect(bar).toBeHidden()
})

test('a lesson’s block is typed only at an empty prompt, and can wait for one', async () => {
  const run = page.getByRole('button', { name: 'Run in workstation' }).first()
  const offer = page.locator('.run-offer:visible')
  const later = offer.getByRole('button', { name: 'Run it when the prompt is back' })
  const screen = page.getByLabel('Terminal on workstation')
  await tab('workstation').click()
  await screen.focus()
  await page.keyboard.type('kubectl delete pod ')
  await run.click()
  await expect(offer).toContainText('A half-typed line is at the prompt.')
  await expect(later).toBeFocused()
  await expectAccessible(page)
  await offer.getByRole('button', { name: 'Cancel' }).click()
  await expect(screen).toBeFocused()
  await page.keyboard.press('Control+u')

  await type(page, 'clear')
  await page.keyboard.type('vim notes')
  await page.keyboard.press('Enter')
  await expect.poll(() => terminalText(page)).toContain('"notes" [New]')
  await run.click()
  await expect(offer).toContainText('vim is running in this terminal.')
  await expect(
    page.getByText('Not run in workstation: vim is running in this terminal.'),
  ).toBeAttached()
  await later.click()
  await expect(offer).toContainText('Runs when the prompt is back: kubectl')
  await page.keyboard.type(':q!')
  await page.keyboard.press('Enter')
  await expect.poll(() => terminalText(page)).toMatch(/kube-scheduler\s+cp-\d_/)
  await expect(offer).toBeHidden()
  expect((await terminalText(page)).match(/get leases/g)).toHaveLength(1)
})

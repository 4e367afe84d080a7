/** What a reader does with a recording, for the tests with a server and those of the static site. */
import { type Locator, type Page, expect } from '@playwright/test'

const PATIENT = { timeout: 60_000 }
/** Presses a button: with the mouse, or with the keyboard. */
export type Press = (target: Locator) => Promise<void>
export const click: Press = (target) => target.click()
export const enter: Press = (target) => target.press('Enter')

export const screenOf = (page: Page): Locator =>
  page.getByRole('region', { name: 'Recorded terminal' })

/** Presses the button of every block in turn, and skips the waits. Each block must appear in the terminal. */
export async function playLesson(page: Page, press: Press): Promise<void> {
  const controls = page.locator('.recording-controls')
  await expect(controls).toBeAttached(PATIENT)
  for (const block of await page.locator('main .run-block').all()) {
    const [fold, run] = [
      page.locator('details:not([open])').filter({ has: block }),
      block.locator('.run-button'),
    ]
    if (!(await run.isVisible()))
      await press(
        block.locator('xpath=ancestor::details[1]/summary').or(fold.locator('summary')).first(),
      )
    await press(run)
    const [first = ''] = /^[ -~]+/.exec((await run.getAttribute('data-run-code')) ?? '') ?? []
    await expect(
      screenOf(page).locator('.recording-command').filter({ hasText: first }).last(),
    ).toBeVisible(PATIENT)
    await expect(block).toHaveAttribute('data-playing')
    await skipWait(controls)
  }
}

/** A short step may end by itself at any moment, and the same button then plays the next. So test and press at once. */
const skipWait = (controls: Locator): Promise<void> =>
  controls.evaluate((bar) =>
    [...bar.querySelectorAll('button')]
      .find((each) => each.textContent === 'Skip the wait')
      ?.click(),
  )

/** Plays the incident “Slow motion”: two looks, a wrong and the right cause, a wrong and the right way, the debriefing. */
export async function investigateSlowMotion(page: Page, press: Press): Promise<void> {
  const pane = page.locator('.investigation')
  const choose = (name: RegExp) => press(pane.getByRole('button', { name }))
  await press(page.getByRole('button', { name: 'Investigate in the recording' }))
  await choose(/^Are all nodes Ready/)
  await expect(screenOf(page)).toContainText(/cp-3 +Ready/, PATIENT)
  await choose(/^How long do fsyncs take/)
  await expect(screenOf(page)).toContainText(/cp-3 mean fsync 0\.3/, PATIENT)
  await choose(/^The network to one/)
  await expect(pane.getByText('That isn’t it.')).toBeVisible()
  await expect(pane.getByRole('heading', { name: /way out/ })).toBeHidden()
  await choose(/has a slow disk/)
  for (const [way, result] of [
    [/^Reboot/, /^That didn’t fix it\..*has not been ended/],
    [/out of rotation/, /^Service is restored\..*The outage lasted/],
  ] as const) {
    await choose(way)
    await choose(/^Skip the wait/)
    await expect(pane.locator('.investigation-result').last()).toHaveText(result)
  }
  await choose(/^Debriefing/)
  await expect(page.getByRole('dialog')).toContainText('disable server', PATIENT)
  await page.keyboard.press('Escape')
}

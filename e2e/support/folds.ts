/** Reaches the buttons of blocks that are folded under "Show the command". */
import type { Locator, Page } from '@playwright/test'

/** Finds the first button of a block with this name, e.g. `Run in cp-1`. If its block is folded, it is opened first. */
export async function runButton(page: Page, name: string): Promise<Locator> {
  const button = page.getByRole('button', { name, includeHidden: true }).first()
  await button.waitFor({ state: 'attached' })
  const fold = button.locator('xpath=ancestor::details[not(@open)]/summary')
  if ((await fold.count()) > 0) await fold.click()
  return button
}

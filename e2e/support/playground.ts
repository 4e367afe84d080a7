/** Uses the playground's page as a learner does. */
import type { Locator, Page } from '@playwright/test'
import type { Halab } from './halab.ts'

/** Returns the playground's address with this choice, and a fresh one-time token. */
export async function playgroundLink(halab: Halab, query: string): Promise<string> {
  const link = new URL(await halab.link('/playground/'))
  link.search += `&${query}`
  return link.href
}

export const option = (page: Page, field: string, name: string): Locator =>
  page
    .getByRole('radiogroup', { name: field, exact: true })
    .getByRole('radio', { name, exact: true })

/** What the form says about the choice. */
export const result = (page: Page): Locator => page.locator('.play-result')

export async function replaceCluster(page: Page) {
  await page.getByRole('button', { name: 'Replace the cluster' }).click()
  await page.getByRole('button', { name: 'Replace it' }).click()
}

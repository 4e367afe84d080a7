/** The base of all browser tests. It provides a separate halab, and a page that must not log errors. */
import { AxeBuilder } from '@axe-core/playwright'
import { test as base, expect, type Page } from '@playwright/test'
import { type Halab, startHalab } from './halab.ts'

interface Fixtures {
  /** Errors in the browser's console, including violations of the content policy, in order. */
  readonly complaints: string[]
}
interface WorkerFixtures {
  readonly halab: Halab
}

/** Time limit for the preparations, which may have to build the site and download programs. */
const START_MS = 600_000

export const test = base.extend<Fixtures, WorkerFixtures>({
  halab: [
    // Playwright reads the fixture's dependencies from this pattern, even when there are none.
    async ({}, use) => {
      const halab = await startHalab()
      await use(halab)
      await halab.stop()
    },
    { scope: 'worker', timeout: START_MS },
  ],
  complaints: [
    async ({ page }, use) => {
      const complaints: string[] = []
      page.on('pageerror', (error) => complaints.push(error.message))
      // Violations of the content policy appear as errors in the console, too.
      page.on('console', (message) => {
        if (message.type() === 'error') complaints.push(message.text())
      })
      await use(complaints)
      expect(complaints).toEqual([])
    },
    { auto: true },
  ],
})

export { expect } from '@playwright/test'

const RULES = ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa']

/** Checks that a page has no violation of WCAG 2.2 AA that a tool can detect. */
export async function expectAccessible(page: Page) {
  // Outside its legacy mode, axe opens a second page to combine the results of frames. The course has no frames.
  const axe = new AxeBuilder({ page }).setLegacyMode()
  // Without `resultTypes`, axe would also describe every element that passes.
  const { violations } = await axe
    .options({ resultTypes: ['violations'] })
    .withTags(RULES)
    .analyze()
  const found = violations.map(({ id, nodes }) => ({
    id,
    nodes: nodes.map(({ html, failureSummary }) => `${html}\n${failureSummary ?? ''}`),
  }))
  expect(found).toEqual([])
}

/** `npm run test:lti`. These tests install a learning platform, so they are not part of `npm test`. */
import { defineConfig } from '@playwright/test'
import usual from '../../playwright.config.ts'

const launchOptions = usual.use?.launchOptions

export default defineConfig(usual, {
  testDir: '.',
  testMatch: '*.lti.ts',
  outputDir: '../../test-results/lti',
  timeout: 600_000,
  expect: { timeout: 60_000 },
  use: {
    // Both sites have signed their certificates themselves.
    ignoreHTTPSErrors: true,
    actionTimeout: 60_000,
    launchOptions: {
      ...launchOptions,
      args: [...(launchOptions?.args ?? []), '--test-third-party-cookie-phaseout'],
    },
  },
})

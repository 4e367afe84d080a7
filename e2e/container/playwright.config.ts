/** `npm test -- container`. `run.ts` provides the engine and the image. */
import { defineConfig } from '@playwright/test'
import { settings } from '../../playwright.config.ts'

export default defineConfig(settings, {
  testDir: '.',
  testMatch: '*.container.ts',
  workers: 1,
  timeout: 600_000,
  expect: { timeout: 60_000 },
})

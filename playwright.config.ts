import { existsSync } from 'node:fs'
import { defineConfig } from '@playwright/test'
import { chromium } from './src/toolchain/system-packages.ts'

/** Path of the Chromium that is installed on this machine. Playwright's own browser is not downloaded. */
const executablePath =
  process.env['HALAB_CHROMIUM'] ?? chromium.find((path) => existsSync(path)) ?? '/usr/bin/chromium'
/** Chromium does not start as root unless its own sandbox is turned off. */
const args = process.getuid?.() === 0 ? ['--no-sandbox'] : []

export default defineConfig({
  testDir: './e2e',
  // The tests in e2e/kind are named `*.test.ts`, because Vitest runs them.
  testMatch: '*.spec.ts',
  outputDir: './test-results',
  // Some files start a lab, which is a whole cluster. Two cores are enough for two labs, and most tests need no lab.
  workers: 2,
  timeout: 90_000,
  expect: { timeout: 20_000 },
  reporter: [['list']],
  use: {
    launchOptions: { executablePath, args },
    viewport: { width: 1440, height: 900 },
    reducedMotion: 'reduce',
    // A trace copies the page after every step, which is slow. `npm test` tries a failed test again, and traces only that.
    trace: 'on-first-retry',
  },
})

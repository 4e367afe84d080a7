/** Films the README's moving picture, a lesson that plays its recording: `npm run tool -- e2e/readme-picture.ts`. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import config from '../playwright.config.ts'
import { ensureSite } from '../src/cli/commands/serve/site-build.ts'
import { checkoutDir } from '../src/lib/paths.ts'
import { serveFiles } from './static-site/file-server.ts'

const FILE = join(checkoutDir, 'src/site/assets/recording.webp')
const FRAME_MS = 300
const FRAMES = 36

interface Film {
  webp(options: object): { toFile(file: string): Promise<unknown> }
}
// Astro brings this library for its pictures.
const sharp = createRequire(import.meta.resolve('astro'))('sharp') as (
  frames: Buffer[],
  options: object,
) => Film

await ensureSite()
await using site = await serveFiles(join(checkoutDir, 'dist'), '/')
await using browser = await chromium.launch(config.use?.launchOptions ?? {})
const page = await browser.newPage({ viewport: { width: 1360, height: 940 } })
// The page's clock advances by one frame at a time, however slow this machine is.
await page.clock.install()
await page.goto(`${site.url}leader-election/failover-measured/#block-1`)
await page.locator('.recording-output').waitFor()
await page.getByText('Show the command').first().click()
await page
  .locator('lab-task')
  .first()
  .evaluate((card) => card.scrollIntoView({ block: 'center' }))
await page.clock.pauseAt(Date.now() + 60_000)
const frames: Buffer[] = []
for (let frame = 0; frame < FRAMES; frame++) {
  if (frame === 3) await page.locator('.run-button').nth(1).dispatchEvent('click')
  await page.clock.runFor(FRAME_MS)
  frames.push(await page.screenshot())
}
const delay = frames.map((_, frame) => (frame < FRAMES - 1 ? FRAME_MS : 10 * FRAME_MS))
await sharp(frames, { join: { animated: true } })
  .webp({ delay, quality: 70 })
  .toFile(FILE)

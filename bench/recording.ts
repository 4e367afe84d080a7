/**
 * Measures, without a server's API and with Chromium's throttling for a slow phone, how long the first press of Run takes
 * until the command and its first output are shown. The goal is one second. The peer is the load of the same page.
 *
 *   npm run bench -- recording
 */
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { serveFiles } from '../e2e/static-site/file-server.ts'
import config from '../playwright.config.ts'
import { ensureSite } from '../src/cli/commands/serve/site-build.ts'
import { checkoutDir } from '../src/lib/paths.ts'
import { quantile } from './quantile.ts'

const RUNS = 5
/** Lighthouse's slow 4G and its phone. The file server does not compress, so a real host is faster. */
const NETWORK = {
  offline: false,
  latency: 150,
  downloadThroughput: 200_000,
  uploadThroughput: 94_000,
}
const CPU = { rate: 4 }
/** Nobody presses Run sooner after a lesson has loaded. */
const READING_MS = 5_000

await ensureSite()
await using site = await serveFiles(join(checkoutDir, 'dist'), '/')
await using browser = await chromium.launch(config.use?.launchOptions ?? {})
const times = {
  'the page loads': [] as number[],
  'press to command': [] as number[],
  'press to output': [] as number[],
}
for (let run = 0; run < RUNS; run++) {
  await using context = await browser.newContext({ viewport: { width: 390, height: 844 } })
  const page = await context.newPage()
  const tools = await context.newCDPSession(page)
  await tools.send('Network.emulateNetworkConditions', NETWORK)
  await tools.send('Emulation.setCPUThrottlingRate', CPU)
  const began = performance.now()
  await page.goto(`${site.url}leader-election/failover-measured/`)
  times['the page loads'].push(performance.now() - began)
  await page.waitForTimeout(READING_MS)
  const [command, output] = await page.evaluate(async () => {
    const pressed = performance.now()
    const shown = async (selector: string): Promise<number> => {
      while (!document.querySelector(selector)) await new Promise(requestAnimationFrame)
      return performance.now() - pressed
    }
    document.querySelector<HTMLElement>('.run-button')?.click()
    return [
      await shown('.recording-command'),
      await shown('.recording-output:not(:empty)'),
    ] as const
  })
  times['press to command'].push(command)
  times['press to output'].push(output)
}
const load = quantile(times['the page loads'], 0.5)
for (const [what, all] of Object.entries(times)) {
  const median = quantile(all, 0.5)
  console.log(
    `${what}: median ${Math.round(median)} ms, ${(median / load).toFixed(2)} of the page's load`,
  )
}

/** Takes the first lesson in a browser, on the server of an installed halab. */
import { createInterface } from 'node:readline'
import { chromium, type Page } from '@playwright/test'
import playwright from '../../playwright.config.ts'
import { expectPassed, type } from '../support/lab.ts'
import type { Machine } from './machine.ts'

/** Time limit for one step in the browser, on a busy machine. */
export const STEP_MS = 120_000

/** Starts `halab serve`, and opens the first lesson. */
export async function openFirstLesson(machine: Machine): Promise<{ page: Page } & AsyncDisposable> {
  await using opened = new AsyncDisposableStack()
  const server = machine.halab('serve', '--port', '0', '--pool', '0', '--json')
  opened.defer(async () => {
    server.kill('SIGTERM')
    await server
  })
  let url = ''
  for await (const line of createInterface({ input: server.stdout })) {
    ;({ url } = JSON.parse(line) as { url: string })
    break
  }
  const browser = opened.use(await chromium.launch(playwright.use?.launchOptions))
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    reducedMotion: 'reduce',
  })
  page.setDefaultTimeout(STEP_MS)
  await page.goto(
    Object.assign(new URL(url), { pathname: '/start/welcome/', search: '?renderer=dom' }).href,
  )
  const all = opened.move()
  return { page, [Symbol.asyncDispose]: () => all.disposeAsync() }
}

/** Waits until the page shows the lab as ready, with its terminal. */
export async function labIsReady(page: Page): Promise<void> {
  await page.locator('.head-state', { hasText: /^ready/ }).waitFor({ timeout: 3 * STEP_MS })
  await page.locator('lab-panels .xterm').waitFor()
}

/** Solves the lab `tour` in the page's terminal. */
export async function solveTour(page: Page): Promise<void> {
  const holder =
    "kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}'"
  await type(page, `lab answer find-leader $(${holder} | cut -d_ -f1)`, STEP_MS)
  await expectPassed(page, 'find-leader', STEP_MS)
  await type(page, 'kubectl create configmap first-steps --from-literal=from=workstation', STEP_MS)
  await expectPassed(page, 'use-kubectl', STEP_MS)
  await type(page, 'ssh cp-2 pkill -KILL -x kube-scheduler', STEP_MS)
  await expectPassed(page, 'kill-and-return', STEP_MS)
}

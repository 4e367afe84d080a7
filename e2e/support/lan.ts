/**
 * A server with `--lan`, and a Chromium that reaches it from another network namespace. The test's own process is in
 * neither namespace, so Playwright's `request` cannot reach the server: use `ask` with a page, or `halab.cli`.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BrowserContextOptions, chromium, type Page } from '@playwright/test'
import { settings } from '../../playwright.config.ts'
import { type Halab, type HalabOptions, startHalab } from './halab.ts'
import { SERVER_ADDRESS, startRoomNetwork } from './room-network.ts'

export interface Devices extends AsyncDisposable {
  /** Opens the address on a new device, which has cookies of its own and accepts the certificate. */
  device(address: string, options?: BrowserContextOptions): Promise<Page>
  /** The errors in the consoles of all devices. */
  readonly complaints: string[]
}

export interface Lan extends Devices {
  readonly halab: Halab
  readonly origin: string
}

export async function startLan(options: HalabOptions = {}): Promise<Lan> {
  await using stack = new AsyncDisposableStack()
  const network = stack.use(await startRoomNetwork())
  const args = ['--lan', ...(options.args ?? [])]
  const halab = await startHalab({ ...options, args, within: network.atServer })
  stack.defer(() => halab.stop())
  const devices = stack.use(await startDevices(network.inRoom))
  const started = stack.move()
  return {
    ...devices,
    halab,
    origin: `https://${SERVER_ADDRESS}:${halab.port}`,
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  }
}

/** Starts the Chromium. `inRoom` are the words that run a command in its namespace. */
export async function startDevices(inRoom: readonly string[]): Promise<Devices> {
  await using stack = new AsyncDisposableStack()
  const folder = await mkdtemp(join(tmpdir(), 'halab-lan-'))
  stack.defer(() => rm(folder, { recursive: true }))
  const { launchOptions, viewport, reducedMotion } = settings.use ?? {}
  // Playwright talks to Chromium through pipes, which reach into the namespace.
  const executablePath = join(folder, 'chromium')
  const script = `#!/bin/sh\nexec ${inRoom.join(' ')} "$REAL_CHROMIUM" "$@"\n`
  await writeFile(executablePath, script, { mode: 0o755 })
  const browser = await chromium.launch({
    executablePath,
    args: [...(launchOptions?.args ?? []), '--no-proxy-server'],
    env: { ...process.env, REAL_CHROMIUM: launchOptions?.executablePath },
  })
  stack.defer(() => browser.close())

  const complaints: string[] = []
  const started = stack.move()
  return {
    complaints,
    async device(address, more) {
      // Chromium's headless shell has no page with a warning. This option stands for the click on it.
      const accepted = { ignoreHTTPSErrors: true }
      const context = await browser.newContext({ viewport, reducedMotion, ...accepted, ...more })
      const page = await context.newPage()
      page.on('pageerror', (error) => complaints.push(error.message))
      page.on('console', (message) => {
        // The page to join asks whether this browser has a session already.
        const isExpected = page.url().includes('/join/') && message.text().includes('status of 401')
        if (message.type() === 'error' && !isExpected) complaints.push(message.text())
      })
      await page.goto(address)
      return page
    },
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  }
}

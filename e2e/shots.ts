/**
 * Takes screenshots of every kind of page, at 1440 and 390 px, light and dark: `npm run tool -- e2e/shots.ts [FOLDER]`. The
 * screenshots are for people to look at after a change, not for assertions. One lab is started, broken and ended for
 * them.
 */
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { type Browser, type Page, chromium } from '@playwright/test'
import config from '../playwright.config.ts'
import { type Halab, startHalab } from './support/halab.ts'
import { bigClass, FakeClass } from './support/fake-class.ts'
import { startLab } from './support/lab.ts'

const FOLDER = process.argv[2] ?? 'shots'
/**
 * Path of the preview image. The image is part of the site: commit it when the drawing or the text of the front page
 * changes.
 */
const CARD = 'src/site/public/social-card.png'
const SIZES = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
] as const
const THEMES = ['light', 'dark'] as const
/** Time to wait before a screenshot, for everything that fades in, slides or loads. */
const REST_MS = 700

/** Pages that need no lab. `shows` is the element that must be visible before the screenshot. */
const PAGES = [
  { name: 'front', path: '/', shows: '.replay .cluster-map .node' },
  { name: 'lesson', path: '/leader-election/failover-measured/', shows: 'h1' },
  { name: 'lesson-end', path: '/etcd/quorum/', shows: '.recorded' },
  {
    name: 'replay',
    path: '/replay/?recording=leader-cut-off',
    shows: '.replay .cluster-map .node',
  },
  { name: 'progress', path: '/progress/', shows: 'h1' },
  { name: 'manual', path: '/manual/teaching/', shows: 'h1' },
  { name: 'certificate', path: '/certificate/', shows: 'h1' },
  { name: 'class-opening', path: '/class/', shows: '.opening-form' },
  { name: 'missing', path: '/no-such-page/', shows: 'h1' },
] as const

await mkdir(FOLDER, { recursive: true })
const halab = await startHalab()
const browser = await chromium.launch(config.use?.launchOptions ?? {})
try {
  await card(browser, halab)
  for (const { name, path, shows } of PAGES) await still(browser, halab, name, path, shows)
  await classes(browser, halab)
  await living(browser, halab)
} finally {
  await browser.close()
  await halab.stop()
}

/**
 * Takes the preview image for links to the course. It shows the text and the drawing of the front page, in the usual
 * size.
 */
async function card(browser: Browser, halab: Halab) {
  const context = await browser.newContext({
    viewport: { width: 1200, height: 630 },
    colorScheme: 'light',
  })
  // The page's scripts are blocked, so that the recording does not replace the drawing.
  await context.route('**/*.js', (route) => route.abort())
  const page = await context.newPage()
  await open(page, halab, '/')
  await page.addStyleTag({
    content: `
      .header, .way-in, .course, .begin, .needs, .at-work, .hero + * { display: none !important }
      .main-frame, .sl-container, .content-panel { max-width: none !important; padding: 0 !important }
      .hero { height: 630px; padding: 0 56px !important; grid-template-columns: 400px 640px !important; gap: 48px !important }
      .hero h1 { font-size: 50px !important }`,
  })
  await page.screenshot({ path: CARD })
  await context.close()
}

async function still(browser: Browser, halab: Halab, name: string, path: string, shows: string) {
  const page = await newPage(browser)
  await open(page, halab, path)
  await page.locator(shows).first().waitFor()
  if (name === 'lesson-end') await page.locator('.recorded').scrollIntoViewIfNeeded()
  await takeAll(page, name)
  await page.context().close()
}

/** Takes screenshots of a class of 60, as its instructor and the projector show it. */
async function classes(browser: Browser, halab: Halab) {
  const page = await newPage(browser)
  await new FakeClass(bigClass()).attach(page)
  await open(page, halab, '/class/')
  await page.locator('.seat').first().waitFor()
  await takeAll(page, 'class')
  await page.evaluate(() => (location.hash = '#projector'))
  await page.locator('.projector').waitFor()
  await takeAll(page, 'projector')
  await page.context().close()
}

/** Takes screenshots of one lab in several states: before its start, ready, during a failover, and with its tasks. */
async function living(browser: Browser, halab: Halab) {
  const page = await newPage(browser)
  await open(page, halab, '/leader-election/failover-measured/')
  await takeAll(page, 'lab-before')
  await startLab(page)
  await takeAll(page, 'lab-ready')
  const leader = page.locator('lab-map [data-component=kube-scheduler] .row[data-tone=lead]')
  await leader.press('Enter')
  await takeAll(page, 'lab-menu')
  // The menu was closed by the switch between the lesson and the lab, so open it again.
  await leader.press('Enter')
  await page.getByRole('menuitem', { name: 'Kill (SIGKILL)' }).click()
  await page.locator('lab-task [data-task=kill-scheduler][data-status=pass]').waitFor()
  await takeAll(page, 'lab-failover')
  await page.getByRole('tab', { name: /^Tasks/ }).click()
  await takeAll(page, 'lab-tasks')
  await page.context().close()
}

async function newPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: SIZES[0], reducedMotion: 'reduce' })
  return context.newPage()
}

async function open(page: Page, halab: Halab, path: string) {
  const [pathname = '/', search] = path.split('?')
  const link = new URL(await halab.link(pathname))
  if (search !== undefined) link.search = search
  await page.goto(link.href)
}

async function takeAll(page: Page, name: string) {
  for (const size of SIZES) {
    for (const colorScheme of THEMES) {
      await page.emulateMedia({ colorScheme })
      await page.setViewportSize(size)
      if (size.width < 900 && name.startsWith('lab-'))
        await page.locator('.dock-switch [data-view=lab][aria-pressed]').click()
      await page.waitForTimeout(REST_MS)
      await page.screenshot({ path: join(FOLDER, `${name}-${size.width}-${colorScheme}.png`) })
    }
  }
  await page.setViewportSize(SIZES[0])
}

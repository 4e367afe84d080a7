/**
 * Draws figures side by side without building the site, and prints the text that does not fit:
 * `npm run tool -- e2e/figure-sheet.ts FILE.png NAME…`. The upper row is light and as wide as beside a lab; the lower
 * row is dark and as wide as on a phone.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import config from '../playwright.config.ts'
import { checkoutDir } from '../src/lib/paths.ts'
import { type Figure, inline, markup } from '../src/site/figures/shape.ts'
import { figureFaults } from './support/figure-faults.ts'

const [file, ...names] = process.argv.slice(2)
if (!file || names.length === 0) throw new Error('Usage: e2e/figure-sheet.ts FILE.png NAME…')
const read = (path: string): Promise<Buffer> => readFile(join(checkoutDir, path))

async function font(family: string, name: string): Promise<string> {
  const bytes = await read(
    `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`,
  )
  const source = `url(data:font/woff2;base64,${bytes.toString('base64')})`
  return `@font-face { font-family: '${family}'; font-weight: 100 900; src: ${source} }`
}

const drawn = await Promise.all(
  names.map(async (name) => {
    const path = join(checkoutDir, `content/figures/${name}.ts`)
    const { figure } = (await import(path)) as { figure: Figure }
    return `<figure class="figure"><figcaption>${markup(figure.title)}</figcaption>${markup(inline(figure))}</figure>`
  }),
)
const tokens = String(await read('src/site/styles/tokens.css'))
const styles = [
  await font('Inter Variable', 'inter'),
  await font('JetBrains Mono Variable', 'jetbrains-mono'),
  tokens.replace(":root[data-theme='dark']", '.dark'),
  await read('src/site/styles/figure.css'),
  'body { margin: 0; font-family: var(--sans) } .figure { width: 450px; margin: 10px }',
  'section { display: flex; align-items: start; background: var(--bg); color: var(--ink) }',
  '.dark .figure { width: 358px; margin-inline: 56px }',
]
const row = drawn.join('')
const browser = await chromium.launch(config.use?.launchOptions ?? {})
try {
  const page = await browser.newPage({ viewport: { width: 470 * names.length, height: 100 } })
  await page.setContent(
    `<style>${styles.join('\n')}</style><section>${row}</section><section class="dark">${row}</section>`,
  )
  await page.evaluate(() => document.fonts.ready)
  await page.screenshot({ path: file, fullPage: true })
  for (const [i, name] of names.entries())
    for (const fault of await page.locator('svg').nth(i).evaluateAll(figureFaults))
      console.log(`${name}: ${fault}`)
} finally {
  await browser.close()
}

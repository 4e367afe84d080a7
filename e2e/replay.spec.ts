import { readFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { expect, expectAccessible, test } from './support/test.ts'

const FAILOVER = fileURLToPath(
  new URL('../src/site/public/recordings/leader-loses-power.jsonl.gz', import.meta.url),
)

test('a visitor breaks the front page’s cluster by keyboard, and can link to the fault', async ({
  page,
  halab,
}) => {
  await page.goto(await halab.link('/'))
  const replay = page.locator('.hero .replay')
  const [map, slider] = [replay.locator('.cluster-map'), replay.getByLabel('Time in the recording')]
  await expect(map.locator('[data-node=cp-1] .row[data-tone=lead]')).toHaveCount(3)
  await expectAccessible(page)
  await map.locator('[data-node=cp-1] .node-head').press('Enter')
  await page.getByRole('menuitem', { name: 'Power off cp-1, the leader' }).press('Enter')
  await expect(page.locator('.break-title')).toBeFocused()
  await expect(map.locator('[data-power=off]')).toHaveCount(1)
  await expect(page).toHaveURL(/\?break=leader-power$/)

  await page.reload()
  await expect(map.locator('[data-power=off]')).toHaveCount(1)
  await replay.getByRole('button', { name: 'Pause' }).click()
  await replay.getByText('What happens, in words').click()
  const lost = replay.getByRole('listitem').filter({ hasText: /:\d\d cp-\d lost power$/ })
  await lost.getByRole('button').click()
  await expect(map.locator('[data-power=off]')).toHaveCount(1)
  await expect(replay.locator('.news')).toHaveText(/lost power/)

  const taken = replay
    .getByRole('listitem')
    .filter({ hasText: /now holds kube-controller-manager/ })
  await taken.getByRole('button').click()
  const holder = /^\d:\d\d (cp-\d)/.exec(await taken.innerText())?.[1] ?? ''
  await expect(
    map.locator(`[data-node=${holder}] [data-component=kube-controller-manager] .row`),
  ).toHaveAttribute('data-tone', 'lead')

  const timeline = replay.getByRole('slider', { name: /^Timeline/ })
  await timeline.press('Home')
  await expect(slider).toHaveValue('0')
  await expect(map.locator('[data-power=off]')).toHaveCount(0)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await expectAccessible(page)
  }
})

test('a saved recording can be played from a file, and an invalid file is refused with a reason', async ({
  page,
  halab,
}) => {
  await page.goto(await halab.link('/replay/'))
  const file = page.locator('input[type=file]')
  await file.setInputFiles(FAILOVER)
  await expect(page.locator('.stage .replay .cluster-map .node')).not.toHaveCount(0)
  await expectAccessible(page)

  const packed = await readFile(FAILOVER)
  for (const [buffer, words] of [
    [Buffer.from('<!doctype html>\n'), /not a recording of a lab: line 1/],
    [packed.subarray(0, packed.length / 2), /is damaged, and cannot be unpacked\. Download/],
  ] as const) {
    await file.setInputFiles({ name: 'other.jsonl', mimeType: 'text/plain', buffer })
    await expect(page.getByRole('alert')).toHaveText(words)
    await expect(page.locator('.stage .replay')).toHaveCount(0)
  }

  await page
    .getByRole('link', { name: /loses power/ })
    .first()
    .click()
  await expect(page.locator('.stage .replay')).toHaveCount(1)
  await page.reload()
  await expect(page.locator('.stage .replay')).toHaveCount(1)
})

test('a link plays its recording on each visit', async ({ page, halab }) => {
  await page.goto(await halab.link('/replay/'))
  await page.getByRole('link', { name: 'halab', exact: true }).click()
  await expect(page.locator('.hero')).toBeVisible()
  // Add a link like the one in the dock that leads to the replay of an ended run.
  await page.evaluate(() => {
    const link = document.createElement('a')
    link.href = '/replay/?recording=leader-loses-power'
    link.textContent = 'Play it again'
    document.querySelector('main')?.append(link)
  })
  await page.getByRole('link', { name: 'Play it again' }).click()
  await expect(page.locator('.stage .replay')).toHaveCount(1)
})

test('the mouse wheel over a recorded timeline scrolls the lesson', async ({ page, halab }) => {
  await page.goto(await halab.link('/leader-election/failover-measured/'))
  await page.locator('lab-replay').first().scrollIntoViewIfNeeded()
  const stage = page.locator('lab-replay .timeline-stage').first()
  await stage.hover()
  const scrolled = () => page.evaluate(() => scrollY)
  const before = await scrolled()
  // Turn the wheel repeatedly, because the first turns may scroll the lanes of the timeline.
  await expect
    .poll(async () => {
      await page.mouse.wheel(0, 120)
      return scrolled()
    })
    .toBeGreaterThan(before)
})

test('a recording is readable without JavaScript', async ({ browser, halab }) => {
  const context = await browser.newContext({ javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto(await halab.link('/leader-election/failover-measured/'))
  await expect(
    page
      .locator('.recorded-story li')
      .filter({ hasText: /\d kube-scheduler on cp-\d was killed$/ }),
  ).toBeVisible()
  await context.close()
})

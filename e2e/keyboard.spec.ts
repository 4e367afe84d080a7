import { expect, test } from './support/test.ts'

const LESSON = '/leader-election/one-acts/'

test('the first Tab stop skips to the lesson', async ({ page, halab }) => {
  await page.goto(await halab.link(LESSON))
  await page.keyboard.press('Tab')
  const skip = page.getByRole('link', { name: 'Skip to content' })
  await expect(skip).toBeFocused()
  await page.keyboard.press('Enter')
  expect(page.url()).toContain('#_top')
})

test('the divider between lesson and lab moves with the arrow keys and keeps its position', async ({
  page,
  halab,
}) => {
  await page.goto(await halab.link(LESSON))
  const edge = page.getByRole('separator', { name: 'Width of the lesson' })
  const widthOf = async () => (await page.locator('.main-frame').boundingBox())?.width ?? 0
  const before = await widthOf()
  await edge.focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(edge).toHaveAttribute('aria-valuenow', '40')
  expect(await widthOf()).toBeGreaterThan(before)

  await page.reload()
  await expect(edge).toHaveAttribute('aria-valuenow', '40')
  await edge.dblclick()
  await expect(edge).toHaveAttribute('aria-valuenow', '36')
})

test('the lab can be hidden and shown again', async ({ page, halab }) => {
  await page.goto(await halab.link(LESSON))
  await page.getByRole('button', { name: 'Hide the lab' }).press('Enter')
  const rail = page.locator('.dock-rail')
  await expect(rail).toBeFocused()
  await expect(page.locator('#starlight__sidebar')).toBeVisible()
  await rail.press('Enter')
  await expect(page.getByRole('button', { name: 'Start lab' })).toBeVisible()
})

test('the contents open over the lesson, and Escape closes them', async ({ page, halab }) => {
  await page.goto(await halab.link(LESSON))
  const contents = page.getByRole('button', { name: 'Contents' })
  await contents.press('Enter')
  await expect(contents).toHaveAttribute('aria-expanded', 'true')
  await expect(page.locator('#starlight__sidebar a').first()).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(contents).toBeFocused()
})

test('search finds a lesson, and works again after a page change', async ({ page, halab }) => {
  await page.goto(await halab.link('/'))
  for (const [term, path, title] of [
    ['mirror Pod', '/start/welcome/', 'Welcome'],
    ['serializable read', '/etcd/quorum/', 'Quorum and Raft'],
  ] as const) {
    await page.keyboard.press('Control+k')
    await page.getByRole('searchbox').fill(term)
    await page.locator(`.hits a[href^="${path}"]`).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
  }
  await page.keyboard.press('Control+k')
  await page.getByRole('searchbox').fill('mirror Pod')
  await expect(page.locator('.count')).toContainText('mirror Pod')
  const first = await page.locator('.hits strong').first().innerText()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(first)
})

test('a prediction is kept after a reload and after visits to other lessons', async ({
  page,
  halab,
}) => {
  await page.goto(await halab.link('/leader-election/failover-measured/'))
  const choice = page
    .locator('[data-predict=seconds-after-kill]')
    .getByRole('radio', { name: '13 to 22 s' })
  await choice.focus()
  await page.keyboard.press('Space')
  await page.reload()
  await expect(choice).toBeChecked()

  const title = page.getByRole('heading', { level: 1 })
  const own = await title.innerText()
  const go = (way: 'next' | 'prev') =>
    page.locator(`main a[rel=${way}]`).evaluate((link: HTMLElement) => link.click())
  await go('next')
  await expect(title).not.toHaveText(own)
  await go('prev')
  await expect(title).toHaveText(own)
  await expect(choice).toBeChecked()
})

test('on a small screen a switch shows the lesson or the lab', async ({ page, halab }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(await halab.link(LESSON))
  const lab = page.getByRole('button', { name: 'Lab', exact: true })
  await expect(page.getByRole('button', { name: 'Start lab' })).toBeHidden()
  await lab.press('Enter')
  await expect(lab).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByRole('button', { name: 'Start lab' })).toBeVisible()
  // The lesson behind the lab is hidden, so its elements cannot take the focus.
  await expect(page.getByRole('heading', { level: 1 })).toBeHidden()

  // On an upright tablet, the list of lessons is shown beside other pages, but not over a lab.
  await page.setViewportSize({ width: 850, height: 1100 })
  await expect(page.locator('#starlight__sidebar')).toBeHidden()
})

/** The view of someone on call, from the stored trial of an incident. */
import { openFakeLab } from './support/fake-lab.ts'
import { storedEvidence } from './support/stored-evidence.ts'
import { expect, expectAccessible, test } from './support/test.ts'

const topology = { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 } as const

test('an incident shows its alert and the users’ graphs instead of the map, and then its story', async ({
  page,
  halab,
}) => {
  const lines = storedEvidence('shrinking-shop', 'solution')
  const evidence = lines.map((line) => `${JSON.stringify(line)}\n`).join('')
  const link = await halab.link('/incidents/shrinking-shop/')
  const lab = await openFakeLab(page, link, { id: 'shrinking-shop', topology, evidence })
  const pager = page.getByRole('region', { name: 'Alert and dashboard' })

  lab.cover('The map returns later.')
  await expect(pager).toContainText('ShopReplicasMissing')
  await expect(pager).toContainText(/Success rate \d+ %.*Slowest request \d.*commands are recorded/)
  await expect(page.locator('lab-map')).toBeHidden()
  await expect(page.locator('lab-timeline')).toBeHidden()
  const height = async (selector: string) =>
    (await page.locator(selector).boundingBox())?.height ?? 0
  expect(await height('lab-panels')).toBeGreaterThan(1.5 * (await height('.live-map')))
  await expectAccessible(page)

  lab.cover()
  await expect(pager).toBeHidden()
  await page.getByRole('button', { name: 'Debriefing' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog.getByRole('term')).toHaveText([
    'Trigger',
    'Root cause',
    'Impact',
    'What ended it',
    'Prevention',
  ])
  await expect(dialog.getByRole('definition').last()).toContainText('It held (test 1).')
  await expect(dialog.getByRole('img')).toContainText('Test 1 ✓ held')
  await page.setViewportSize({ width: 390, height: 844 })
  expect(await dialog.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0)
  await expectAccessible(page)
})

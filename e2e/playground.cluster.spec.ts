/** The playground with real clusters: alone, and for a learner of a class. */
import type { Page } from '@playwright/test'
import { ask, openClass, tile } from './support/class.ts'
import { startHalab } from './support/halab.ts'
import { endLab, startLab, type } from './support/lab.ts'
import { option, playgroundLink, replaceCluster, result } from './support/playground.ts'
import { expect, expectAccessible, test } from './support/test.ts'

const SLOW = { timeout: 180_000 }

async function power(page: Page, node: string, how: 'off' | 'on') {
  await page.locator(`lab-map [data-node="${node}"] .node-head`).click()
  await page.getByRole('menuitem', { name: `Power ${how}` }).click()
}

/** Writes with kubectl until a write succeeds or the tries are used up, and says which. */
const write = (page: Page, name: string, tries: number) =>
  type(
    page,
    `r=lost; for i in $(seq ${tries}); do kubectl label ns default ${name}=$i --overwrite --request-timeout=5s && r=kept && break; sleep 1; done; echo "write:$r"`,
    SLOW.timeout,
  )

test('impossible choices are refused with the reason', async ({ page, halab, complaints }) => {
  await page.goto(await playgroundLink(halab, 'members=5'))
  const start = page.getByRole('button', { name: 'Start lab' })
  const reason = 'Stacked etcd has one member on each control plane, so it has 3 here, not 5.'
  await expect(result(page)).toContainText(reason)
  await expect(start).toBeDisabled()
  const request = { lab: 'playground', choice: 'members=5' }
  await expect(ask(page, 'POST', '/runs', request)).rejects.toThrow(reason)
  await option(page, 'etcd', 'external').check()
  await expect(start).toBeEnabled()
  expect(await ask(page, 'GET', '/runs')).toEqual([])
  // Ignore the error that the browser has logged for the refused request.
  complaints.splice(0)
})

test('five external members from a link survive the loss of two, and not of a third', async ({
  page,
  halab,
}) => {
  test.setTimeout(600_000)
  await page.goto(await playgroundLink(halab, 'etcd=external&members=5'))
  await expect(result(page)).toContainText('2 of 5 etcd members')
  await startLab(page)
  const quorum = page.locator('lab-map .quorum')
  await expect(quorum).toHaveText('quorum holds: 5 of 5, needs 3', SLOW)
  await expect(page.getByRole('tab')).toHaveText(['workstation'])

  await power(page, 'etcd-1', 'off')
  await power(page, 'etcd-2', 'off')
  await expect(quorum).toContainText('3 of 5, needs 3 · one more loss stops all writes', SLOW)
  expect(await write(page, 'two-lost', 20)).toContain('write:kept')

  await power(page, 'etcd-3', 'off')
  await expect(quorum).toContainText('quorum lost: 2 of 5 are running', SLOW)
  await expect(page.locator('lab-map .link-words')).toContainText('writes fail', SLOW)
  expect(await write(page, 'three-lost', 1)).toContain('write:lost')
  await expectAccessible(page)

  await power(page, 'etcd-3', 'on')
  await expect(quorum).toContainText('quorum holds: 3 of 5', SLOW)
  await endLab(page)
})

test('a learner has the playground while the instructor allows it', async ({ page, browser }) => {
  test.setTimeout(600_000)
  // Other tests must not see the class, so it has a server of its own.
  await using opened = new AsyncDisposableStack()
  const school = opened.adopt(await startHalab(), (each) => each.stop())
  await page.goto(await school.link('/class/'))
  await expect(page.locator('.opening-form')).toBeVisible()
  const { code } = await openClass(page, 'HA day')
  await page.reload()
  const allow = async (how: 'check' | 'uncheck') => {
    await page.getByRole('button', { name: 'More' }).click()
    await page.getByRole('menuitem', { name: 'Class settings' }).click()
    await page.getByLabel('Learners may use the playground')[how]()
    await page.getByRole('button', { name: 'Save' }).click()
  }

  await using context = await browser.newContext()
  const learner = await context.newPage()
  const { origin } = new URL(page.url())
  await learner.goto(`${origin}/join/`)
  await ask(learner, 'POST', '/join', { code, name: 'Ann' })
  await learner.goto(`${origin}/playground/?control-planes=1&workers=0&renderer=dom`)
  const dock = learner.getByRole('complementary', { name: 'Lab' })
  await expect(dock).toContainText('The playground is turned off in this class')
  await expect(learner.getByRole('button', { name: 'Start lab' })).toBeDisabled()

  await allow('check')
  await startLab(learner)
  await expect(tile(page, 'Ann')).toContainText('In the playground')

  await option(learner, 'Start with', 'empty machines').check()
  await replaceCluster(learner)
  await expect(dock).toContainText('etcd has not been started', SLOW)
  await expect(result(learner)).toContainText('Your lab has this cluster.')

  await allow('uncheck')
  await expect(dock).toContainText('The playground is turned off in this class', SLOW)
  await expect(tile(page, 'Ann')).not.toContainText('In the playground')
  // The page would report the end of its server as an error.
  await page.close()
})

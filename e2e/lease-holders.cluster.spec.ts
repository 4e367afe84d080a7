import { expect, test } from './support/test.ts'
import { expectTrueToEvidence } from './support/evidence.ts'
import { enter, tabTo } from './support/keys.ts'
import { expectPassed, task, type } from './support/lab.ts'

const LEASE = 'kubectl -n kube-system get lease'
const READY_MS = 180_000

test('the lesson “Leader election and Leases” works with only a keyboard', async ({
  page,
  halab,
}) => {
  test.setTimeout(400_000)
  await page.goto(await halab.link('/leader-election/one-acts/'))
  const progress = page.locator('.progress .words')
  await expect(progress).toHaveText(/^\d+ of \d+ labs$/)
  await enter(page, page.getByRole('button', { name: 'Start lab' }))
  await expect(page.locator('.head-state')).toHaveText(/^ready in /, { timeout: READY_MS })
  // Read this only now: the page shows 0 until it has loaded the progress.
  const passed = Number.parseInt(await progress.innerText(), 10)
  const run = await page.locator('.head-name').innerText()

  await tabTo(page, page.locator('.panel:not([hidden]) .xterm-helper-textarea'))
  const ask = (lease: string, path: string) =>
    type(page, `${LEASE} ${lease} -o jsonpath='{.spec.${path}}'; echo`)
  const scheduler = await ask('kube-scheduler', 'holderIdentity')
  const controllers = await ask('kube-controller-manager', 'holderIdentity')
  const transitions = await ask('kube-scheduler', 'leaseTransitions')
  expect(scheduler).toMatch(/^cp-\d_/)

  // Give one answer in the terminal, and the other two on the page.
  await type(page, `lab answer scheduler-holder ${scheduler}`)
  await expectPassed(page, 'scheduler-holder')
  // Tab is sent to the shell. Pressing Escape twice leaves the terminal.
  await page.keyboard.press('Escape')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('tab', { name: 'workstation' })).toBeFocused()
  for (const [id, value] of [
    ['controller-manager-holder', controllers],
    ['transitions', transitions],
  ] as const) {
    await tabTo(page, task(page, id).getByRole('textbox'))
    await page.keyboard.type(value)
    await page.keyboard.press('Enter')
    await expectPassed(page, id)
  }

  const node = scheduler.split('_')[0] ?? ''
  const row = page.getByRole('button', { name: new RegExp(`^kube-scheduler on ${node}: `) })
  await enter(page, row)
  await expect(page.getByRole('menuitem', { name: 'Kill (SIGKILL)' })).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expectPassed(page, 'move-the-lease')
  await expect(progress).toHaveText(new RegExp(`^${passed + 1} of`))
  await expectTrueToEvidence(page, halab, run)

  await enter(page, page.getByRole('button', { name: 'Contents' }))
  await expect(
    page.locator('#starlight__sidebar').getByRole('link', { name: 'Leader election and Leases' }),
  ).toHaveAttribute('data-state', 'passed')
  await page.keyboard.press('Escape')

  await enter(page, page.locator('.dock-head').getByRole('button', { name: 'End lab' }))
  await enter(page, page.locator('.confirm-panel').getByRole('button', { name: 'End lab' }))
  await expect(page.getByRole('button', { name: 'Start lab' })).toBeVisible()
})

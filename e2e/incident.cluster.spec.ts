/** A learner works a real incident by typing, from the alert to the debriefing. */
import { expectPassed, task, terminalText, type } from './support/lab.ts'
import { expect, expectAccessible, test } from './support/test.ts'

const READY = { timeout: 240_000 }
const FIND = `if ssh w-1 grep -q lb:8443 /etc/kubernetes/kubelet.conf; then file=kubelet.conf; elif ssh lb-1 test -e /etc/nftables.conf; then file=nftables.conf; else file=haproxy.cfg; fi`
const REPAIRS = [
  `ssh lb-1 'nft flush ruleset; sed -i s,/28,/24, /etc/haproxy/haproxy.cfg; systemctl reload haproxy'`,
  `for w in w-1 w-2; do ssh $w 'sed -i s/lb:8443/lb:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'; done`,
]

test('an incident hides its cause, lets nothing be done by hand in a test, and tells its story', async ({
  page,
  halab,
}) => {
  test.setTimeout(600_000)
  await page.goto(await halab.link('/incidents/shop-closed/'))
  await page.getByRole('button', { name: 'Start lab' }).click()
  await expect(page.getByRole('region', { name: 'Alert and dashboard' })).toBeVisible(READY)
  await expect(page.locator('lab-map')).toBeHidden()
  await expect(page.locator('lab-panels .xterm')).toBeVisible(READY)
  await expect(page.locator('.head-state')).toHaveText(/^ready/)
  const run = await page.locator('.head-name').innerText()
  const log = await type(page, 'ssh w-1 journalctl -u kubelet -n 6 --no-pager')
  expect(log).toMatch(/"https:\/\/lb:\d443\//)
  await expectAccessible(page)

  await type(page, FIND)
  for (const repair of REPAIRS) await type(page, repair)
  await expectPassed(page, 'serve', 120_000)
  await type(page, 'lab answer cause "the mistake is in $file"')
  await expectPassed(page, 'cause')
  await expect(page.locator('lab-map')).toBeVisible()
  await expectPassed(page, 'repair', 120_000)

  await page.keyboard.type('read -rs word\n')
  await expect.poll(() => terminalText(page)).toContain('read -rs word')
  await page.keyboard.type('not-for-the-record\n')

  const verdict = task(page, 'again')
  const giveUp = page.getByRole('button', { name: 'Give up' })
  async function startTest(number: number) {
    await type(page, 'until lab start; do sleep 1; done')
    await expect(verdict).toContainText(`Test ${number} is running`)
  }
  await startTest(1)
  await type(page, 'kubectl get nodes | grep -c Ready; ssh lb-1 systemctl status haproxy | head -3')
  await page.keyboard.type('ssh cp-1\n')
  await expect.poll(() => terminalText(page)).toContain('root@cp-1')
  await expect(giveUp).toBeVisible()
  await type(page, 'kubectl -n shop scale deployment shop --replicas=3')
  await expect(verdict).toContainText(/Test 1: A manual step ended the test.*kubectl -n shop scale/)
  await startTest(2)
  await halab.cli('exec', run, 'workstation', '--', 'kubectl', 'cordon', 'cp-1')
  await expect(verdict).toContainText(/Test 2: A manual step ended the test.*kubectl cordon/)
  await startTest(3)
  await giveUp.press('Enter')
  await expect(verdict).toContainText('Test 3: The test was given up.')

  await page.getByRole('button', { name: 'Debriefing' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText(/What ended it.*systemctl.*Answered “the mistake is in /)
  await expectAccessible(page)
  expect(await halab.cli('evidence', run)).toMatch(/^(?!.*not-for-the-record).*read -rs word/s)
})

/** A course on Open edX's own platform code, from registration to grades, in a browser that blocks third-party cookies. */
import { type Browser, expect, type Page, test } from '@playwright/test'
import { tile } from '../support/class.ts'
import { expectPassed, terminalText, type } from '../support/lab.ts'
import { expectAccessible } from '../support/test.ts'
import { type School, startSchool } from './school.ts'

const TEACHER = 'user=t-1&role=staff&name=Tess'

test.describe.configure({ mode: 'serial' })

let school: School
test.beforeAll(async () => {
  test.setTimeout(1_800_000)
  school = await startSchool()
})
test.afterAll(() => school[Symbol.asyncDispose]())
test.afterEach(async ({}, info) => {
  if (info.status !== 'passed')
    await info.attach('platform log', { body: school.log().slice(-4000) })
})

async function fromPlatform<T>(page: Page, path: string): Promise<T> {
  return (await (await page.request.get(`${school.lms}${path}`)).json()) as T
}

/** Opens the course page, and follows halab's link in its frame. Resolves with the new window. */
async function launch(page: Page, who: string): Promise<Page> {
  await page.goto(`${school.lms}/course?${who}`)
  const opened = page.context().waitForEvent('page')
  await page
    .frameLocator('iframe')
    .getByRole('link', { name: 'Open the lab in its own window' })
    .click()
  return opened
}

const anotherBrowser = async (browser: Browser): Promise<Page> =>
  (await browser.newContext()).newPage()

/** Checks a page on a phone and on a laptop, and keeps a picture of each. */
async function review(page: Page, name: string) {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 900 })
    await page.evaluate(() => scrollTo(0, 0))
    await page.screenshot({ path: test.info().outputPath(`${name}-${width}.png`), fullPage: true })
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      width,
    )
    await expectAccessible(page)
  }
}

test('the owner registers the platform on the page', async ({ page }) => {
  const info = await fromPlatform<Record<'clientId' | 'tokenUrl' | 'jwksUrl', string>>(
    page,
    '/info',
  )
  await page.goto(await school.halab.link('/lti/'))
  const form = page.locator('.opening > form')
  await form.getByLabel('Platform', { exact: true }).selectOption('Open edX')
  await expect(form).toContainText(`Tool Initiate Login URL${school.tool}/lti/login`)
  await form.getByLabel('Address of the platform').fill(school.lms)
  await form.getByLabel('Client ID').fill(info.clientId)
  await form.getByLabel('Access token URL').fill(info.tokenUrl)
  await form.getByLabel('Keyset URL').fill(info.jwksUrl)
  await form.getByLabel('The platform is in a private network').check()
  const register = form.getByRole('button', { name: 'Register' })
  await register.click()
  const anyway = form.getByLabel('Continue anyway')
  await expect(anyway.or(form.getByText('is registered')).filter({ visible: true })).toBeVisible()
  if (await anyway.isVisible()) {
    await anyway.check()
    await register.click()
  }
  await expect(page.locator('.older')).toContainText(`Client ID ${info.clientId}`)
  expect(await school.halab.cli('lti', 'list')).toContain(info.clientId)
  await review(page, 'platforms')
})

test('the browser keeps halab’s cookies out of the platform’s frame', async ({ page, context }) => {
  await context.addCookies([
    { name: 'probe', value: '1', url: school.tool, secure: true, sameSite: 'None' },
  ])
  await page.goto(`${school.lms}/course?user=u-1`)
  const frame = page.frameLocator('iframe')
  await expect(frame.getByRole('link')).toBeVisible()
  expect(await frame.locator('body').evaluate(() => document.cookie)).toBe('')
  await review(page, 'frame')
  await page.goto(`${school.tool}/`)
  expect(await page.evaluate(() => document.cookie)).toBe('probe=1')
})

test('the link in the frame is offered once, and for less than five minutes', async ({ page }) => {
  const frame = page.frameLocator('iframe')
  const expectWithdrawn = async () => {
    await expect(frame.getByRole('status')).toContainText('Reload this page', {
      useInnerText: true,
    })
    await expect(frame.getByRole('link')).toBeHidden()
  }
  const picker = await launch(page, `${TEACHER}&deep=1`)
  await expect(picker.getByRole('heading')).toHaveText('Pick labs')
  await expectWithdrawn()
  await page.clock.install()
  await page.reload()
  await expect(frame.getByRole('link')).toBeVisible()
  await page.clock.fastForward('05:00')
  await expectWithdrawn()
})

test('a teacher picks a lab, and the platform gets it in its own frame', async ({ page }) => {
  const picker = await launch(page, `${TEACHER}&deep=1`)
  await expect(picker.getByRole('heading')).toHaveText('Pick labs')
  await review(picker, 'pick')
  await picker.locator('input[value=tour]').check()
  const closed = picker.waitForEvent('close')
  // oxlint-disable-next-line typescript/no-deprecated -- Without this option, the click still waits for the next page.
  await picker.getByRole('button', { name: 'Add to the course' }).click({ noWaitAfter: true })
  await closed
  await expect(page.frameLocator('iframe').getByText('successfully saved')).toBeVisible()
  expect(await fromPlatform(page, '/links')).toMatchObject([{ custom: { lab: 'tour' } }])
})

test('without that frame, the window takes the picked lab to the platform itself', async ({
  page,
}) => {
  const picker = await launch(page, `${TEACHER}&deep=1`)
  await picker.locator('input[value=tour]').check()
  await page.close()
  await picker.getByRole('button', { name: 'Add to the course' }).click()
  await expect(picker.getByText('successfully saved')).toBeVisible()
})

test('a learner gets a seat, and the teacher sees who has come', async ({ page, browser }) => {
  // From here on, the platform has to find the right one of two keys.
  await school.halab.cli('lti', 'rotate-key')
  const teacher = await launch(page, TEACHER)
  const members = teacher.getByRole('region', { name: 'Members of the course' })
  await expect(teacher.locator('.class-head h2')).toHaveText('Distributed systems')
  await expect(members).toContainText('The course has 30 learners. Not here yet: 30.')

  const ann = await launch(await anotherBrowser(browser), 'user=u-7&name=Ann')
  await expect(ann.getByRole('heading', { level: 1 })).toHaveText('Welcome')
  await expect(members).toContainText('Not here yet: 29.')
  await expect(members.getByRole('listitem')).toHaveCount(29)
  await expect(members).not.toContainText('Learner 7')
  await review(teacher, 'class')
})

test('the owner finds the course on the class page, and sees learners arrive', async ({
  page,
  browser,
}) => {
  await page.goto(await school.halab.link('/class/'))
  await expect(page.locator('.older')).toContainText('Its data is kept until')
  await school.halab.cli('class', 'open', 'Another class', '--shared-user')
  await page.getByRole('link', { name: 'Distributed systems' }).click()
  await expect(tile(page, 'Ann')).toBeVisible()
  await launch(await anotherBrowser(browser), 'user=u-8&name=Ben')
  await expect(tile(page, 'Ben')).toBeVisible()
})

test('the platform’s token is refused in another browser, when altered, and the second time', async ({
  page,
  browser,
}) => {
  /** Begins a launch, and returns the form that the platform would send to halab. */
  const formOfLaunch = async () => {
    await page.goto(`${school.lms}/course?user=u-9`)
    const login = await page.frameLocator('iframe').getByRole('link').getAttribute('href')
    const html = await (await page.request.get(`${school.tool}${login}`)).text()
    const value = (name: string) =>
      new RegExp(`name="${name}" value="([^"]+)"`).exec(html)?.[1] ?? ''
    return { state: value('state'), token: value('id_token') }
  }
  const send = async (from: Page, { state, token }: { state: string; token: string }) => {
    await from.goto(`${school.lms}/course?user=u-9`)
    await from.setContent(`<form method="post" action="${school.tool}/lti/launch">
      <input name="state" value="${state}"><input name="id_token" value="${token}"><button>Send</button></form>`)
    await from.getByRole('button').click()
    return from.locator('main')
  }
  const form = await formOfLaunch()
  await expect(await send(await anotherBrowser(browser), form)).toContainText('other-browser')
  await expect(await send(page, form)).toContainText('Welcome')
  await expect(await send(page, form)).toContainText('bad-state')
  await review(page, 'refusal')
  const { state } = await formOfLaunch()
  await expect(await send(page, { ...form, state })).toContainText('belongs to another launch')

  const fresh = await formOfLaunch()
  const [header, payload = '', signature] = fresh.token.split('.')
  const claims = Buffer.from(payload, 'base64url').toString().replaceAll('#Learner', '#Instructor')
  const token = [header, Buffer.from(claims).toString('base64url'), signature].join('.')
  await expect(await send(page, { ...fresh, token })).toContainText('is not signed with a key')
})

test('a learner’s score rises with each passed task', async ({ page }) => {
  const ann = await launch(page, 'user=u-7&name=Ann')
  await expect(ann.getByRole('heading', { level: 1 })).toHaveText('Welcome')
  // Tests can read a terminal only with this renderer.
  await ann.goto(`${ann.url()}?renderer=dom`)
  await ann.getByRole('button', { name: 'Start lab' }).click()
  await expect(ann.locator('.head-state')).toHaveText(/^ready /, { timeout: 300_000 })
  await expect.poll(() => terminalText(ann)).toContain('learner@workstation')

  /** Open edX keeps a grade as a share of all points. The lab has three tasks. */
  const expectGrades = (...tasks: number[]) =>
    expect
      .poll(() => fromPlatform(page, '/grades'))
      .toEqual(tasks.map((passed) => ({ user: 'u-7', score: expect.closeTo(passed / 3) })))
  await type(ann, 'kubectl create configmap first-steps --from-literal=from=workstation')
  await expectPassed(ann, 'use-kubectl')
  await expectGrades(1)
  await type(ann, 'lab kill cp-2/kube-scheduler')
  await expectPassed(ann, 'kill-and-return')
  await expectGrades(1, 2)
})

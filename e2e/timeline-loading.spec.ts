/** The timeline of a page that is opened on an old lab. */
import type { Page } from '@playwright/test'
import { openFakeLab } from './support/fake-lab.ts'
import { expect, expectAccessible, test } from './support/test.ts'

const topology = { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 } as const
const SECONDS = 2_400

/** Forty minutes with two writes a second. */
const evidence = Array.from({ length: SECONDS * 2 }, (_, index) => {
  const ms = (index + 1) * 500
  const at = new Date(Date.parse('2026-01-01T12:00:00Z') + ms).toISOString()
  const write = { kind: 'api', target: 'lb', op: 'write', ok: true, tookMs: 6, count: 1 }
  return `${JSON.stringify({ n: index + 1, at, ms, epoch: 1, ...write, sinceMs: ms })}\n`
}).join('')

/** Holds back the earlier evidence until the returned function is called. */
async function holdHistory(page: Page): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  await page.route(/evidence\?follow=true/, async (route) => {
    await promise
    await route.fallback()
  })
  return resolve
}

test('the newest minute comes first, and the timeline says that it is loading', async ({
  page,
  halab,
}) => {
  const release = await holdHistory(page)
  const tasks = [{ id: 'find-leader', title: 'Who leads?', points: 1, kind: 'question' }] as const
  const link = await halab.link('/start/welcome/')
  const lab = await openFakeLab(page, link, { topology, evidence, tasks, rests: [2] })
  const timeline = page.locator('lab-timeline')
  const loading = timeline.getByText('Loading the timeline')
  const save = timeline.getByRole('button', { name: 'Save' })
  await expect(timeline.getByRole('slider')).toHaveAttribute('aria-valuenow', String(SECONDS))
  await expect(loading).toBeVisible()
  await expect(save).toBeDisabled()
  await expectAccessible(page)

  // The evidence of this verdict is not among the newest lines, so it is shown when it has arrived.
  lab.pass('find-leader')
  await page.getByRole('button', { name: 'Show on the timeline' }).first().click()
  release()
  await expect(loading).toBeHidden()
  await expect(save).toBeEnabled()
  await expect(timeline.locator('.evidence-lines > li')).toHaveCount(1)
  await expect(timeline.getByRole('slider')).toHaveAttribute('aria-valuemax', String(SECONDS))
})

test('the timeline of a young lab is complete at once', async ({ page, halab }) => {
  await holdHistory(page)
  await openFakeLab(page, await halab.link('/start/welcome/'), { topology })
  await expect(page.locator('.timeline-stage')).toHaveAttribute('aria-busy', 'false')
  await expect(page.locator('.timeline-stage')).toHaveAttribute('aria-valuemax', '8')
})

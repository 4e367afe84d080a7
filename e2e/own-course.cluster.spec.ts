/** A course that `halab new lab` has written, in a folder that only its author can enter. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createLab } from '../src/course/own/new-lab.ts'
import { type Halab, startHalab } from './support/halab.ts'
import { endLab, expectPassed, startLab, task, terminalText } from './support/lab.ts'
import { click, playLesson, screenOf } from './support/recording.ts'
import { expect, expectAccessible, test } from './support/test.ts'

let course: string
let own: Halab

test.beforeAll(async () => {
  test.setTimeout(600_000)
  course = await mkdtemp(join(tmpdir(), 'halab-course-'))
  await createLab({ id: 'my-lab', course, module: 'start' })
  await writeFile(join(course, 'course.yaml'), 'title: Our <b>team</b>\n')
  own = await startHalab({ course })
})

test.afterAll(async () => {
  await own.stop()
  await rm(course, { recursive: true })
})

test('a new lab is solved with the buttons of its lesson', async ({ page }) => {
  test.setTimeout(300_000)
  await page.goto(await own.link('/'))
  await expect(page.locator('h1')).toHaveText('Our <b>team</b>')
  await expect(page.locator('.course .title')).toHaveText(['My lab'])
  await page.getByRole('link', { name: 'Begin' }).click()
  await expect(page.locator('page-crumb')).toHaveText('Start / My lab')
  await expectAccessible(page)
  await startLab(page)

  await page.getByRole('button', { name: 'Run in cp-1' }).first().click()
  await expectPassed(page, 'stop-scheduler')
  await page.getByRole('button', { name: 'Run in workstation' }).click()
  await expect.poll(() => terminalText(page)).toContain('Pending')
  await task(page, 'phase').getByRole('radio', { name: 'Pending' }).check()
  await task(page, 'phase').getByRole('button', { name: 'Answer' }).click()
  await expectPassed(page, 'phase')
  // A lesson offers its recording only while no lab runs.
  await endLab(page)

  await page.getByRole('link', { name: 'My progress: 1 of 1 labs' }).click()
  await expect(page.locator('.progress-lesson')).toHaveAttribute('data-standing', 'done')
  await page.getByRole('link', { name: 'My certificate' }).click()
  await expect(page.locator('.certificate-deed')).toContainText('the course “Our <b>team</b>”')
})

test('a lesson is recorded, and plays from that recording', async ({ page }) => {
  test.setTimeout(300_000)
  await own.cli('lessons', '--record', '--course', course)
  await page.goto(await own.link('/start/my-lab/'))
  await page.getByRole('button', { name: 'Watch the recording' }).click()
  await playLesson(page, click)
  await expect(screenOf(page)).toContainText('Pending')
})

test('a lesson opens the cluster of its lab in the playground', async ({ page }) => {
  await page.goto(await own.link('/start/my-lab/'))
  await page.getByRole('link', { name: 'Open this lesson’s cluster in the playground' }).click()
  await expect(page.locator('.play-result')).toContainText('0 of 1 control planes')
})

test('halab’s lessons and the files of the course are not served', async ({ request }) => {
  const paths = ['etcd/quorum/', 'etcd/quorum/index.html', 'labs/my-lab/solution.sh']
  for (const path of paths)
    expect((await request.get(await own.link(`/${path}`))).status(), path).toBe(404)
  expect((await request.get(await own.link('/start/my-lab'))).url()).toContain('/start/my-lab/')
})

test('a class is opened only with the course of its server', async () => {
  const open = async (folder: string): Promise<unknown> =>
    JSON.parse(
      await own.cli(
        'class',
        'open',
        'Day',
        '--course',
        folder,
        '--lessons',
        'start',
        '--shared-user',
        '--json',
      ),
    )
  const example = join(import.meta.dirname, '../examples/team-course')
  expect(await open(example)).toMatchObject({ error: { code: 'other-course' } })
  expect(await open(course)).toMatchObject({ lessons: ['start/my-lab'] })
})

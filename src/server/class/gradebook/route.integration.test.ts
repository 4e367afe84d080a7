/** The gradebook of a class on a running server. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { startFixture } from '../../fakes.ts'
import { nothingReported } from '../reports.ts'
import { base64, openClass } from '../testing.ts'

const AT = '2026-03-02T13:20:00.000Z'
const NOTHING = nothingReported(new Date(AT))
const progress = { ...NOTHING.progress, labs: [{ lab: 'tour', score: 3, max: 3, at: AT }] }

test('results from an own machine or from an imported file count only on request', async () => {
  const dist = await mkdtemp(join(tmpdir(), 'halab-t-site-'))
  onTestFinished(() => rm(dist, { recursive: true, force: true }))
  await mkdir(join(dist, '_astro'))
  await writeFile(join(dist, 'index.html'), 'lesson')
  await writeFile(join(dist, 'course.json'), '[{"id": "start/tour", "lab": "tour"}]')
  await using own = await startFixture({ dist })
  const { owner, join: enter, comeBack } = await openClass(own)
  const ask = (body: object, cookie = owner) =>
    own.api(cookie, 'POST', '/api/class/gradebook', body)

  const file = base64('Name,Email\nAnn Hill,ann@example.org\nBen Ray,ben@example.org')
  await own.api(owner, 'POST', '/api/class/roster', { file, save: true })
  const ann = await enter({ identifier: 'ann@example.org', machine: 'own' })
  const ben = await enter({ identifier: 'ben@example.org' })
  await own.api(ann.cookie, 'PUT', '/api/seat/report', { ...NOTHING, n: 1, progress })
  await own.api(ben.cookie, 'POST', '/api/progress/import', progress)

  expect((await ask({ format: 'moodle' })).json).toMatchObject({
    people: 0,
    leftOut: ['Ann Hill', 'Ben Ray'].map((name) => ({ name, code: 'self-reported' })),
  })
  expect((await ask({ format: 'moodle', selfReported: 'count' })).json['content']).toBe(
    '\u{feff}Email address,Name,tour,tour feedback\r\n' +
      'ann@example.org,Ann Hill,100,self-reported\r\n' +
      'ben@example.org,Ben Ray,100,self-reported\r\n',
  )
  const whole = await own.api(owner, 'GET', '/api/class/export?format=csv')
  expect(whole.text).toContain('Ben Ray,ben@example.org,3,self-reported')

  expect((await ask({ format: 'moodle', outOf: 0 })).status).toBe(400)
  const invitation = { role: 'helper', name: 'Ray' }
  const invited = await own.api(owner, 'POST', '/api/class/invitations', invitation)
  expect((await ask({ format: 'csv' }, await comeBack(invited.json['code']))).status).toBe(403)
})

/** A receiver that answers 410. */
import { expect, test } from 'vitest'
import { startReceiver } from '../outbox/testing.ts'
import { openSchool, tour, WEBHOOK_SECRET } from './testing.ts'

/** Two results have waited for the receiver, which has then answered 410. */
async function startGone() {
  const answer = { status: 503 }
  const { url, received } = await startReceiver((response) =>
    response.writeHead(answer.status).end(),
  )
  const school = openSchool()
  school.destinations.add('today', { kind: 'webhook', name: 'hr', url, secret: WEBHOOK_SECRET })
  const earn = async (person: string, score: number) => {
    school.progressOf(person).results(tour(score))
    await school.pass(10)
  }
  await earn('ann', 1)
  await earn('ben', 1)
  answer.status = 410
  received.length = 0
  await school.pass(60)
  return { ...school, answer, received, url, earn }
}

test('after 410, results are kept but not sent, until an instructor tries again', async () => {
  const { answer, received, outbox, earn } = await startGone()
  await earn('ann', 2)
  expect([received.length, outbox.state('today').refused]).toEqual([1, 2])
  for (const { reason } of outbox.state('today').items) expect(reason).toContain('(HTTP 410)')
  outbox.retry('today')
  await outbox.deliver()
  expect([received.length, outbox.state('today').refused]).toEqual([2, 2])
  answer.status = 200
  outbox.retry('today')
  await outbox.deliver()
  await earn('ann', 3)
  expect([received.length, outbox.state('today').items]).toEqual([5, []])
})

test.each(['a new address', 'a test that arrives'])('%s ends the stop', async (way) => {
  const { answer, received, destinations, url, earn } = await startGone()
  answer.status = 200
  if (way === 'a new address') destinations.change('today', 'hr', { url: `${url}/new` })
  else await destinations.test('today', 'hr')
  await earn('ann', 4)
  expect(received.at(-1)?.body).toContain('lab.passed')
})

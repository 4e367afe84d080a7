import { expect, it } from 'vitest'
import { drawFrom } from '../../../src/grading/index.ts'
import { repeats, requestsIn } from './requests.ts'

const ORIGIN = 1_798_562_900_000
const ANSWERED = 'at=1798562967760 took=13620 status=200 pod=report-00001-deployment-5c67-jcgxj'

it("reads the gateway's lines, with times on the lab's clock", () => {
  expect(requestsIn([ANSWERED, 'at=1798562995008 took=6459 status=502 pod=-'], ORIGIN)).toEqual([
    { from: 67_760, to: 81_380, status: 200, pod: 'report-00001-deployment-5c67-jcgxj' },
    { from: 95_008, to: 101_467, status: 502, pod: '-' },
  ])
})

it('returns only numbers and Pod names from damaged lines', () => {
  const junk = ['', ' ', '-', '<b>', '\u001b', '9'.repeat(400), 'status=', 'é']
  const lines = Array.from({ length: 2000 }, (_, seed) => {
    const at = drawFrom(seed, 'at', ANSWERED.length)
    const rest = ANSWERED.slice(at + drawFrom(seed, 'cut', 4))
    return ANSWERED.slice(0, at) + junk[drawFrom(seed, 'junk', junk.length)]! + rest
  })
  const requests = requestsIn(lines, ORIGIN)
  expect(requests.length).toBeGreaterThan(0)
  expect(requests.length).toBeLessThan(lines.length)
  for (const { from, to, status, pod } of requests) {
    expect([from, to, status].every(Number.isSafeInteger)).toBe(true)
    expect(to).toBeGreaterThanOrEqual(from)
    expect(pod).toMatch(/^[a-z0-9-]{1,63}$/)
  }
})

it('leaves out the quick requests of a loop, but no held request and no new status', () => {
  const last = { from: 0, to: 10, status: 200, pod: '-' }
  expect(repeats({ ...last, from: 100, to: 110 }, last)).toBe(true)
  expect(repeats({ ...last, from: 100, to: 12_000 }, last)).toBe(false)
  expect(repeats({ ...last, from: 100, to: 110, status: 503 }, last)).toBe(false)
  expect(repeats({ ...last, from: 9000, to: 9010 }, last)).toBe(false)
})

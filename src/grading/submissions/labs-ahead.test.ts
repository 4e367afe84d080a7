import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type LabSource, supplyLabs } from './labs-ahead.ts'
import { GRADE_LIMITS } from './limits.ts'
import type { SubmissionLab } from './run-work.ts'

const named = (name: string) => ({ name }) as SubmissionLab
const look = () => vi.advanceTimersByTimeAsync(GRADE_LIMITS.aheadEveryMs)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** A supply whose labs ahead boot until the test lets them `finish`. The machine boots one lab at a time. */
function supplyOf(own: Partial<LabSource>) {
  const ahead: { finish(): Promise<unknown>; isHarmed: boolean; isEnded: boolean }[] = []
  const supply = supplyLabs({
    needed: 10,
    mostAhead: 1,
    signal: new AbortController().signal,
    hasRoom: (booting) => booting === 0,
    start: async () => named('new'),
    startAhead() {
      const name = `ahead-${ahead.length}`
      const lab = {
        isBooting: true,
        isHarmed: false,
        isEnded: false,
        finish: () => ((lab.isBooting = false), look()),
        take: async () => (lab.isHarmed ? Promise.reject(new Error('harmed')) : named(name)),
        [Symbol.asyncDispose]: async () => void (lab.isEnded = true),
      }
      ahead.push(lab)
      return lab
    },
    ...own,
  })
  const take = async () => (await supply.take().finally(look)).name
  return { supply, ahead, take }
}

test('each submission after the first gets a lab that has booted ahead, and none boots after the last', async () => {
  const { ahead, take } = supplyOf({ needed: 3 })
  expect([await take(), await take(), await take()]).toEqual(['new', 'ahead-0', 'ahead-1'])
  expect(ahead).toHaveLength(2)
})

test.each<Partial<LabSource>>([{ mostAhead: 0 }, { hasRoom: () => false }])(
  'without room, each lab boots in its turn',
  async (own) => {
    const { ahead, take } = supplyOf(own)
    expect([await take(), await take()]).toEqual(['new', 'new'])
    expect(ahead).toEqual([])
  },
)

test('a lab boots ahead as soon as the machine has room, while the submission still runs', async () => {
  let isBusy = true
  const { ahead, take } = supplyOf({ hasRoom: () => !isBusy })
  await take()
  expect(ahead).toHaveLength(0)
  isBusy = false
  await look()
  expect(ahead).toHaveLength(1)
})

test('a lab boots ahead only after the boots that submissions wait for, and after the last lab ahead', async () => {
  const slow = Promise.withResolvers<SubmissionLab>()
  const starts = [slow.promise, Promise.resolve(named('quick'))]
  const { ahead, take } = supplyOf({ mostAhead: 2, start: () => starts.shift()! })
  const first = take()
  await take()
  expect(ahead).toHaveLength(0)
  slow.resolve(named('slow'))
  await first
  expect(ahead).toHaveLength(1)
  await ahead[0]!.finish()
  await ahead[1]!.finish()
  expect(ahead).toHaveLength(2)
})

test('a submission gets a new lab if the one ahead cannot be used', async () => {
  const { ahead, take } = supplyOf({})
  await take()
  ahead[0]!.isHarmed = true
  expect([await take(), await take()]).toEqual(['new', 'ahead-1'])
})

test('at the end, labs that were not taken are ended, and no other one boots', async () => {
  const { supply, ahead, take } = supplyOf({ mostAhead: 2 })
  await take()
  await take()
  await supply[Symbol.asyncDispose]()
  await ahead[1]!.finish()
  expect(ahead.map(({ isEnded }) => isEnded)).toEqual([false, true])
})

test('after an interruption, no lab boots', async () => {
  const stop = new AbortController()
  const { ahead, take } = supplyOf({ mostAhead: 2, signal: stop.signal })
  await take()
  stop.abort(new Error('interrupted'))
  ahead[0]!.isHarmed = true
  await ahead[0]!.finish()
  await expect(take()).rejects.toThrow('interrupted')
  expect(ahead).toHaveLength(1)
})

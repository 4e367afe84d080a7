import { expect, test } from 'vitest'
import { type LabSource, supplyLabs } from './labs-ahead.ts'
import type { SubmissionLab } from './run-work.ts'

const named = (name: string) => ({ name }) as SubmissionLab

/** A supply whose labs ahead boot until the test lets them `finish`. The machine boots one lab at a time. */
function supplyOf(own: Partial<LabSource>) {
  const ahead: { finish(): Promise<void>; isHarmed: boolean; isEnded: boolean }[] = []
  const supply = supplyLabs({
    needed: 10,
    mostAhead: 1,
    signal: new AbortController().signal,
    hasRoom: (booting) => booting === 0,
    start: async () => named('new'),
    startAhead() {
      const name = `ahead-${ahead.length}`
      const boot = Promise.withResolvers<void>()
      const lab = {
        isBooting: true,
        isHarmed: false,
        isEnded: false,
        booted: boot.promise,
        finish: () => ((lab.isBooting = false), boot.resolve(), boot.promise),
        take: async () => (lab.isHarmed ? Promise.reject(new Error('harmed')) : named(name)),
        [Symbol.asyncDispose]: async () => void (lab.isEnded = true),
      }
      ahead.push(lab)
      return lab
    },
    ...own,
  })
  return { supply, ahead, take: async () => (await supply.take()).name }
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

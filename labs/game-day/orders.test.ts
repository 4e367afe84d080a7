import { expect, test } from 'vitest'
import type { Director } from '../../src/grading/index.ts'
import { placeOrders } from '../shared/orders.ts'
import { readOrders } from './orders.ts'

const key = (name: string): string => `/registry/configmaps/orders/${name}`

/** Places an order for each step: the API stores it, does not answer, or forgets all earlier orders first. */
function place(...steps: ('stored' | 'unanswered' | 'forgets')[]) {
  const stored = new Set<string>()
  const director = {
    sleep: async () => undefined,
    async create(path: string, { metadata }: { metadata: { name: string } }) {
      const step = steps.shift()
      if (step === 'forgets') stored.clear()
      if (step !== 'unanswered') stored.add(`${path}/${metadata.name}`)
      return { ok: step !== 'unanswered' }
    },
    query: { get: async (path: string) => (stored.has(path) ? { ok: true } : { status: 404 }) },
  }
  return placeOrders(director as unknown as Director, () => steps.length === 0)
}

test('an order without an answer is not acknowledged, and is not a loss', async () => {
  const { acknowledged, hasLoss } = await place('stored', 'unanswered', 'stored')
  expect(new Set(acknowledged).size).toBe(2)
  expect(hasLoss).toBe(false)
})

test('the orders stop as soon as an acknowledged one is missing after an outage', async () => {
  const { acknowledged, hasLoss } = await place('stored', 'unanswered', 'forgets', 'stored')
  expect(acknowledged).toHaveLength(2)
  expect(hasLoss).toBe(true)
})

test('each member is read, and one that fails to answer is asked again', async () => {
  const answers: Record<string, (readonly string[] | null)[]> = {
    'cp-1': [['a', 'b', 'unacknowledged']],
    'cp-2': [['b', 'unacknowledged']],
    'cp-3': [null, ['a', 'b']],
  }
  const notes: string[] = []
  const director = {
    sleep: async () => undefined,
    note: (_topic: string, text: string) => notes.push(text),
    query: {
      async exec(member: string) {
        const names = answers[member]?.shift()
        const stdout = names?.map(key).join('\n\n') ?? ''
        return { ok: true, value: { exitCode: names ? 0 : 1, stdout } }
      },
    },
  }
  await readOrders(director as unknown as Director, { acknowledged: ['a', 'b'], hasLoss: false })
  expect(notes.sort()).toEqual([
    'cp-1 has all 2 orders',
    'cp-2 lacks 1 of 2 orders',
    'cp-3 has all 2 orders',
  ])
})

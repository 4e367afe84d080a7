import { expect, test, vi } from 'vitest'
import { halab } from '../../testing/scripted-agent.ts'

vi.mock(import('../../../install/toolchain/doctor.ts'), () => ({
  checks: async () => ({
    ok: true,
    checks: [{ id: 'node', ok: true, message: 'Node', hint: null }],
  }),
}))
vi.mock(import('../../../lab/engines/namespaces/class-limits.ts'), () => ({
  diagnoseLimits: async () => [],
}))
vi.mock(import('../../../lab/engines/namespaces/swap/doctor.ts'), async (original) => {
  const { swapCheck } = await original()
  const memory = { total: 2 ** 33, swap: 0, freeSwap: 0 } as Parameters<typeof swapCheck>[0]
  return { diagnoseSwap: async () => [await swapCheck(memory, async () => true)] }
})
vi.mock(import('../../../lab/engines/kind/engine-info.ts'), () => ({
  engineInfo: () => Promise.reject(new Error('no container engine answers')),
}))

test('only what works gets a tick', async () => {
  const { status, stdout } = await halab(['doctor'])
  expect(status).toBe(0)
  expect(stdout.match(/^\S \S+/gm)).toEqual(['✓ node', '! swap', '! kind'])
})

import { expect, test, vi } from 'vitest'
import type { Node } from '../engines/types.ts'
import { attachFake, createFakePty, type FakePty } from '../terminal/fakes.ts'
import { createTerminals } from './terminals.ts'
import { noHands } from './testing/hands.ts'

function create() {
  const ptys: FakePty[] = []
  const terminal = async () => {
    const pty = createFakePty()
    ptys.push(pty)
    return pty
  }
  return { ptys, terminals: createTerminals(() => ({ terminal }) as unknown as Node, noHands) }
}

test('only terminals that have ended make room for new ones', async () => {
  const { ptys, terminals } = create()
  for (let i = 0; i < 24; i += 1) await terminals.open('cp-1')
  await expect(terminals.open('cp-1')).rejects.toMatchObject({ code: 'too-many-terminals' })
  ptys[3]?.exit()
  await ptys[3]?.exited
  expect(terminals.list()).toHaveLength(24)
  expect((await terminals.open('cp-1')).id).toBe('cp-1-25')
  expect(terminals.list().map(({ id }) => id)).not.toContain('cp-1-4')
})

test('a terminal closes if its only user does not return, but not while another user views it', async () => {
  const { terminals } = create()
  const [mine, shared] = [await terminals.open('cp-1'), await terminals.open('cp-1')]
  attachFake(terminals.get(shared.id)).tell({
    type: 'hello',
    v: 1,
    cols: 80,
    rows: 24,
    want: 'view',
  })
  terminals.leave(mine.id)
  terminals.leave(shared.id)
  expect(terminals.list().map(({ id }) => id)).toEqual([shared.id])
})

test('after a reset each terminal has a new shell, except those opened during the reset', async () => {
  const { ptys, terminals } = create()
  const before = await terminals.open('cp-1')
  terminals.closeAll()
  const meanwhile = await terminals.open('cp-2')
  const { epoch } = terminals.get(meanwhile.id)
  await terminals.reopen()
  expect(terminals.get(before.id).exit).toBeNull()
  expect(terminals.get(meanwhile.id).epoch).toBe(epoch)
  expect(ptys).toHaveLength(3)
})

test('the shell of a team’s member knows the seat, also after a reset', async () => {
  const terminal = vi.fn<Node['terminal']>(async () => createFakePty())
  const terminals = createTerminals(() => ({ terminal }) as unknown as Node, noHands)
  await terminals.open('cp-1', 7)
  await terminals.open('cp-1')
  terminals.closeAll()
  await terminals.reopen()
  const seats = terminal.mock.calls.map(([, , visit]) => visit?.env?.['HALAB_SEAT'])
  expect(seats.toSorted()).toEqual(['7', '7', undefined, undefined])
})

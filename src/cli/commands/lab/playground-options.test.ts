import { expect, test } from 'vitest'
import { halab } from '../../testing/scripted-agent.ts'
import { queryFrom } from './playground-options.ts'

test('options change the choice of a link', () => {
  const link = 'https://class.example/playground/?etcd=external&members=5#map'
  expect(queryFrom({ link, members: '7', nodeGrace: '20' })).toBe(
    'etcd=external&members=7&node-grace=20',
  )
  expect(queryFrom({ link: 'http://localhost/playground/' })).toBe('')
  expect(queryFrom({ link: '?workers=3' })).toBe('workers=3')
  expect(queryFrom({})).toBeUndefined()
})

test.each([
  ['playground --members 5', 'bad-choice', 'one member on each control plane'],
  ['playground --workers 1&zones=2', 'bad-choice', 'not a whole number'],
  ['playground --etcd external --engine kind', 'bad-engine', 'machines of its own'],
  ['tour --workers 3', 'bad-choice', 'cannot be chosen'],
])('up %s is refused with the reason', async (words, code, reason) => {
  const { status, stdout, stderr } = await halab(['up', ...words.split(' '), '--json'])
  expect(status).toBe(2)
  expect(JSON.parse(stdout || stderr)).toMatchObject({
    error: { code, message: expect.stringContaining(reason) as string },
  })
})

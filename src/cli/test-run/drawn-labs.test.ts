import { expect, test } from 'vitest'
import { drawLabs, withOneKubeadmLab } from './drawn-labs.ts'

const labsOf = (module: string, length: number) =>
  Array.from({ length }, (_, index) => ({ id: `${module}-${index}`, module }))
const SHORT = labsOf('etcd', 26)
const LABS = [...SHORT, ...labsOf('production', 4)]
const KEYS = Array.from({ length: 30 }, (_, commit) => `commit-${commit}`)

test('a key always draws the same third of the labs', () => {
  expect(drawLabs(SHORT, 'a')).toHaveLength(9)
  expect(drawLabs(LABS.toReversed(), 'a').toSorted()).toEqual(drawLabs(LABS, 'a').toSorted())
})

test('exactly one lab of the module production comes first, in the place of another lab', () => {
  for (const key of KEYS) {
    const modules = drawLabs(LABS, key).map((id) => id.split('-')[0])
    expect(modules).toEqual(['production', ...Array<string>(8).fill('etcd')])
  }
})

test('every lab is drawn within a few commits', () => {
  const drawn = KEYS.flatMap((key) => drawLabs(LABS, key))
  expect(new Set(drawn)).toEqual(new Set(LABS.map(({ id }) => id)))
})

test('a course with a single lab still has its gate', () => {
  expect(drawLabs(labsOf('etcd', 1), 'a')).toEqual(['etcd-0'])
})

test('one lab with kubeadm is tested, each in turn, but never one with costly programs', () => {
  const labs = [
    ...SHORT,
    { id: 'join', module: 'production', addons: ['kubeadm'] },
    { id: 'renew', module: 'production', addons: ['dns', 'kubeadm'] },
    { id: 'upgrade', module: 'production', addons: ['kubernetes-previous'] },
  ] as const
  const kept = KEYS.map((key) => withOneKubeadmLab(labs, key).slice(SHORT.length))
  expect(new Set(kept.map((each) => each.map(({ id }) => id).join()))).toEqual(
    new Set(['join', 'renew']),
  )
})

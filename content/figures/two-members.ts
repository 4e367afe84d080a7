import { type Figure, box, structure } from '../../src/site/figures/index.ts'

function row(size: number) {
  const quorum = Math.floor(size / 2) + 1
  const members = [1, 2, 3].map((n) => {
    const state = n === size ? ({ note: 'down', tone: 'bad' } as const) : { note: 'up' }
    return n > size ? null : box(`cp-${n}`, { id: `${size}-${n}`, ...state })
  })
  const survives = size - 1 >= quorum
  const outcome = box(survives ? 'Writes continue' : 'Outage', {
    id: `${size}`,
    note: `${size - 1} up, quorum is ${quorum}`,
    tone: survives ? 'ok' : 'bad',
    span: 1.9,
  })
  return [...members, outcome]
}

export const figure: Figure = structure({
  title: 'It takes three etcd members to survive one failure',
  about:
    'Clusters of one, two and three members each lose one member. With one member, none is left. With two, one is left, but quorum is two, so etcd is down. With three, two are left, which is a quorum, and writes continue.',
  rows: [1, 2, 3].map(row),
  result: { words: 'With two members, losing either one is an outage.', tone: 'plain' },
})

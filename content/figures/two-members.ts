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
    'Clusters of one, two and three members each lose one member. The one-member cluster has no members left. The two-member cluster has one left, but quorum is two, so etcd is down. The three-member cluster has two left, which is a quorum, so writes continue.',
  rows: [1, 2, 3].map(row),
  result: { words: 'With two members, losing either one is an outage.', tone: 'plain' },
})

import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'A spread constraint keeps the zones balanced',
  about:
    'An application has two Pods in zone-a and one in zone-b. With maxSkew 1, the zones can differ by at most one Pod. Adding a Pod to zone-a would put three Pods there and only one in zone-b, so the scheduler places the new Pod in zone-b.',
  rows: [
    [box('new Pod', { note: '`maxSkew: 1` across zones', span: 1 })],
    [
      machine('node-1', ['Pod']),
      machine('node-2', ['Pod']),
      machine('node-3', ['Pod']),
      machine('node-4', [{ name: 'new Pod', state: 'leads' }]),
    ],
  ],
  groups: [
    { name: 'zone-a', around: ['node-1', 'node-2'] },
    { name: 'zone-b', around: ['node-3', 'node-4'] },
  ],
  links: [
    { from: 'new Pod', to: 'node-2', label: 'would be\n3 vs. 1', tone: 'bad' },
    { from: 'new Pod', to: 'node-4', label: 'makes it\n2 vs. 2', tone: 'ok' },
  ],
  result: { words: 'The zones can differ by at most one Pod.', tone: 'plain' },
})

import { type Figure, machine, structure } from '../../src/site/figures/index.ts'

const components = ['identity', 'destination', 'proxy injector']

export const figure: Figure = structure({
  title: "The layout that Linkerd's HA mode expects",
  about:
    'Three workers each run one replica of identity, destination and the proxy injector. Required anti-affinity prevents two replicas of the same component from sharing a node.',
  rows: [['w-1', 'w-2', 'w-3'].map((worker) => machine(worker, components))],
  result: { words: 'Three replicas of each component, never two on one node.', tone: 'plain' },
})

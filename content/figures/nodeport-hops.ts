import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

const workers = ['w-1', 'w-2', 'w-3']

export const figure: Figure = structure({
  title: 'A request to a NodePort takes two hops',
  about:
    'The load balancer sends each request to the NodePort of one of three workers. On that worker, kube-proxy’s rules forward the request to one of the Service’s ready Pods, which can be on any worker.',
  rows: [
    [box('load balancer', { note: 'picks a healthy worker' })],
    workers.map((name) => machine(name, [{ name: 'NodePort', note: 'picks a Pod' }])),
    [box('`web` Pod', { id: 'pod', note: 'on any one of the workers', tone: 'ok' })],
  ],
  links: workers.flatMap((worker) => [
    { from: 'load balancer', to: worker, tone: 'ok' as const },
    { from: worker, to: 'pod', tone: 'ok' as const },
  ]),
})

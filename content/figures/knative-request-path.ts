import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'How a request reaches a Revision that has no Pods',
  about:
    'The ingress sends the request to the activator, which holds it and reports it to the autoscaler. The autoscaler scales up the Deployment, which starts a Pod. The activator then forwards the request to queue-proxy in that Pod, which passes it to the application. Once the Pods have enough spare capacity, the ingress bypasses the activator.',
  rows: [
    [box('ingress'), null],
    [
      box('activator', { note: 'holds the request', tone: 'lead' }),
      box('autoscaler', { note: 'sets the replica count' }),
    ],
    [machine('Pod', ['queue-proxy', 'application']), box('Deployment')],
  ],
  links: [
    { from: 'ingress', to: 'activator', label: 'request', tone: 'ok', step: 1 },
    { from: 'activator', to: 'autoscaler', label: 'metrics', step: 2 },
    { from: 'autoscaler', to: 'Deployment', label: 'scales up', step: 3 },
    { from: 'Deployment', to: 'Pod', label: 'starts', step: 4 },
    { from: 'activator', to: 'Pod', label: 'request', tone: 'ok', step: 5 },
    { from: 'Pod/queue-proxy', to: 'Pod/application', tone: 'ok', step: 5 },
  ],
  result: { words: 'With enough spare capacity, requests bypass the activator.', tone: 'plain' },
  steps: [
    'The Revision has no Pods, so the ingress sends the request to an activator.',
    'The activator holds the request and reports it to the autoscaler.',
    "The autoscaler scales the Revision's Deployment up from zero.",
    'A Pod starts and becomes ready.',
    'The activator forwards the request. queue-proxy counts it and passes it to the application.',
  ],
})

import { ENDPOINT, KUBERNETES_SERVICE_ADDRESS } from '../../src/lab/blueprint/facts.ts'
import { type Figure, PORTS, box, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'Three ways to the API, two without the balancer',
  about:
    'kubectl and the kubelets on workers go through the load balancer, which can pick any API server in rotation. Pods bypass it and use the kubernetes Service, which can pick any API server in its endpoints. The scheduler, controller manager and kubelet on a control plane node use only the API server on that node.',
  rows: [
    [box('kubectl, worker kubelets', { id: 'outside' }), box('Pods', { id: 'pods' })],
    [
      box('load balancer', { note: `\`${ENDPOINT.name}:${PORTS.api}\``, tone: 'lead' }),
      box('Service `kubernetes`', { id: 'service', note: `\`${KUBERNETES_SERVICE_ADDRESS}:443\`` }),
    ],
    [box('API servers', { note: 'one on each control plane node', tone: 'ok', span: 1 })],
    [
      box('scheduler, controller manager, kubelet', {
        id: 'local',
        note: 'on a control plane node',
        span: 1,
      }),
    ],
  ],
  links: [
    { from: 'outside', to: 'load balancer', tone: 'lead' },
    { from: 'load balancer', to: 'API servers', label: 'any server in rotation', tone: 'lead' },
    { from: 'pods', to: 'service' },
    { from: 'service', to: 'API servers', label: 'any server in its endpoints' },
    { from: 'local', to: 'API servers', label: 'local server only' },
  ],
})

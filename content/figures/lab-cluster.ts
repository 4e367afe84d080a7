import { ENDPOINT } from '../../src/lab/blueprint/facts.ts'
import { type Figure, PORTS, box, machine, structure } from '../../src/site/figures/index.ts'

const endpoint = `https://${ENDPOINT.name}:${PORTS.api}`
const workers = ['w-1', 'w-2']
const nodes = ['cp-1', 'cp-2', 'cp-3']
const components = ['API server', 'etcd', 'scheduler', 'controller manager', 'kubelet']

export const figure: Figure = structure({
  title: 'Three control plane nodes behind one endpoint',
  about: `kubectl on the workstation and the kubelets on workers w-1 and w-2 connect to HAProxy on lb-1, at ${endpoint}. HAProxy forwards to cp-1, cp-2 and cp-3. Each of those runs an API server, an etcd member, a scheduler, a controller manager and a kubelet. The etcd members replicate among themselves.`,
  rows: [
    [
      machine('workstation', ['kubectl']),
      ...workers.map((worker) => machine(worker, [{ name: 'kubelet', note: 'runs your Pods' }])),
    ],
    [box('lb-1: load balancer', { id: 'lb-1', note: `HAProxy at \`${endpoint}\`` })],
    nodes.map((node) => machine(node, components)),
  ],
  links: [
    ...['workstation', ...workers].map((from) => ({ from, to: 'lb-1' })),
    ...nodes.map((to) => ({ from: 'lb-1', to })),
    { from: 'cp-1/etcd', to: 'cp-2/etcd', tone: 'ok', heads: 'both' },
    { from: 'cp-2/etcd', to: 'cp-3/etcd', tone: 'ok', heads: 'both' },
  ],
  groups: [
    { name: 'workers', around: workers },
    { name: 'control plane', around: nodes },
  ],
})

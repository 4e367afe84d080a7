import { type Figure, box, machine, structure } from '../../src/site/figures/index.ts'

const workers = ['w-1', 'w-2']

export const figure: Figure = structure({
  title: 'The control plane decides, the data plane serves',
  about:
    'The control plane on cp-1 has four components: the API server handles API requests, etcd stores the objects, the controller manager creates and replaces Pods, and the scheduler assigns them to nodes. The two workers are the data plane. On each, the kubelet runs containers and kube-proxy writes the Service rules, and both watch the API. Users send their requests to the web Pods on the workers.',
  rows: [
    [
      machine(
        'cp-1: control plane',
        [
          { name: 'API server', note: 'handles API requests' },
          { name: 'etcd', note: 'stores all objects' },
          { name: 'controller manager', note: 'creates and replaces Pods' },
          { name: 'scheduler', note: 'assigns Pods to nodes' },
        ],
        { id: 'cp-1', span: 1 },
      ),
    ],
    workers.map((id) =>
      machine(
        `${id}: data plane`,
        [
          { name: 'kubelet', note: 'runs the node’s containers' },
          { name: 'kube-proxy', note: 'writes the Service rules' },
          { name: 'web Pod' },
        ],
        { id },
      ),
    ),
    [box('users', { span: 1 })],
  ],
  links: workers.flatMap((worker) => [
    { from: worker, to: 'cp-1', label: 'watch the API' },
    { from: 'users', to: worker, label: 'app traffic', tone: 'ok' as const },
  ]),
})

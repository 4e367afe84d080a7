import { type Figure, PORTS, box, machine, structure } from '../../src/site/figures/index.ts'

const kubelet = { name: 'kubelet', note: `port ${PORTS.kubelet}` }
const onLoopback = (name: string, port: number) => ({ name, note: `127.0.0.1:${port}` })

export const figure: Figure = structure({
  title: 'Prometheus scrapes every instance directly',
  about:
    'Prometheus runs outside the cluster and bypasses the load balancer. It scrapes the API server, etcd, the scheduler and the controller manager on each control plane node, and the kubelet on every node. With kubeadm, etcd, the scheduler and the controller manager serve metrics only on 127.0.0.1.',
  rows: [
    [box('Prometheus', { note: 'outside the cluster', tone: 'lead' })],
    [
      machine('each control plane node', [
        { name: 'API server', note: `port ${PORTS.api}` },
        onLoopback('etcd', PORTS.etcdMetrics),
        onLoopback('scheduler', PORTS.scheduler),
        onLoopback('controller manager', PORTS.controllerManager),
        kubelet,
      ]),
      machine('each worker', [kubelet]),
    ],
  ],
  links: ['each control plane node', 'each worker'].map((to) => ({
    from: 'Prometheus',
    to,
    label: 'scrape',
  })),
  result: { words: 'To scrape a port on 127.0.0.1, forward it first.', tone: 'plain' },
})

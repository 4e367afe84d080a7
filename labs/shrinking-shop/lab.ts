/** A default PriorityClass and a new Deployment make the Pods of a shop preempt each other. */
import { defineLab } from '../../src/grading/index.ts'
import { direct } from './direct.ts'
import { PARTS } from './scene.ts'
import { setup } from './set-up.ts'
import { tasks } from './tasks.ts'

export const lab = defineLab({
  id: 'shrinking-shop',
  title: 'The shrinking shop',
  module: 'incidents',
  minutes: 25,
  drawsFailure: true,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['kube-proxy'],
  probes: PARTS.map((name) => ({ name, url: `http://lb/${name}`, everyMs: 500 })),
  setup,
  direct,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab’s load balancer forwards customers to the workers, but that of kind forwards only to API servers',
  },
  tasks,
})

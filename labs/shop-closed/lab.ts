/** An incident: the workers' kubelets cannot report, so healthy Pods are marked as not ready and leave their Services. */
import { defineLab } from '../../src/grading/index.ts'
import { direct } from './direct.ts'
import { NODE_GRACE_SECONDS } from './limits.ts'
import { SHOP } from './scene.ts'
import { setup } from './set-up.ts'
import { tasks } from './tasks.ts'

export const lab = defineLab({
  id: 'shop-closed',
  title: 'The shop is closed',
  module: 'incidents',
  minutes: 30,
  drawsFailure: true,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  timers: { nodeMonitorGraceSeconds: NODE_GRACE_SECONDS },
  addons: ['dns'],
  probes: [{ name: SHOP, url: 'http://lb/', everyMs: 250 }],
  setup,
  direct,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab’s load balancer forwards customers to the shop, but that of kind forwards only to API servers',
  },
  tasks,
})

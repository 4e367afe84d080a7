/** An incident: the worker of a StatefulSet's only Pod is lost. By seed it is off, or only cut off and still writing. */
import { defineLab } from '../../src/grading/index.ts'
import { direct } from './direct.ts'
import { ledgerAt } from './ledger/index.ts'
import { NODE_GRACE_SECONDS } from './limits.ts'
import { LEDGER_NODE } from './scene.ts'
import { setup } from './set-up.ts'
import { tasks } from './tasks.ts'

export const lab = defineLab({
  id: 'cannot-pay',
  title: 'Customers cannot pay',
  module: 'incidents',
  minutes: 25,
  drawsFailure: true,
  topology: { controlPlanes: 1, workers: 3, etcd: 'stacked', balancers: 1 },
  timers: { nodeMonitorGraceSeconds: NODE_GRACE_SECONDS },
  addons: ['kube-proxy'],
  probes: [
    { name: 'page', url: 'http://lb/', everyMs: 500 },
    ...['bookings', 'audit'].map((name) => ({
      name,
      url: `${ledgerAt(LEDGER_NODE)}/health/${name}`,
      everyMs: 500,
    })),
  ],
  setup,
  direct,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab’s load balancer forwards customers to a node, but that of kind forwards only to API servers',
  },
  tasks,
})

import { defineLab } from '../../src/grading/index.ts'
import { NOT_ON_KIND } from '../shared/built-cluster/tasks.ts'
import { direct } from './director.ts'
import { APP } from './facts.ts'
import { REQUEST_MS } from './limits.ts'
import { buildSmallCluster } from './set-up.ts'
import { TASKS } from './tasks.ts'

export const lab = defineLab({
  id: 'one-to-three',
  title: 'From one control plane node to three',
  module: 'production',
  minutes: 30,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
  cluster: 'empty',
  addons: ['kubeadm', 'dns'],
  probes: [{ ...APP, everyMs: 500, timeoutMs: REQUEST_MS }],
  recorder: { writes: 'sparse' },
  setup: buildSmallCluster,
  direct,
  engines: ['namespaces'],
  notOn: { kind: NOT_ON_KIND },
  classDebriefing: {
    onTheWay: [
      'name-missing',
      'cluster-info-stale',
      'past-the-balancer',
      'proxy-not-restarted',
      'not-finished',
    ],
  },
  tasks: TASKS,
})

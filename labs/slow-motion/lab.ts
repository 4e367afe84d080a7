/** An incident: the disk of one etcd member is slow, and every health check passes. */
import { defineLab } from '../../src/grading/index.ts'
import { direct } from './direct.ts'
import { setup } from './set-up.ts'
import { tasks } from './tasks.ts'

export const lab = defineLab({
  id: 'slow-motion',
  title: 'Slow motion',
  module: 'incidents',
  minutes: 30,
  drawsFailure: true,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
  recorder: { latency: true, reconnects: true },
  setup,
  direct,
  engines: ['namespaces'],
  notOn: { kind: 'this lab needs HAProxy, and a kind of fault that halab cannot inject on kind' },
  tasks,
})

/** An incident: an agent on every worker keeps the seats busy that the administrators need. */
import { defineLab } from '../../src/grading/index.ts'
import { direct } from './direct.ts'
import { SEATS } from './limits.ts'
import { setup } from './set-up.ts'
import { tasks } from './tasks.ts'

export const lab = defineLab({
  id: 'kubectl-hangs',
  title: 'kubectl hangs',
  module: 'incidents',
  minutes: 25,
  drawsFailure: true,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  timers: { apiServerSeats: SEATS },
  recorder: { latency: true },
  setup,
  direct,
  engines: ['namespaces'],
  notOn: { kind: 'this lab needs a fault that halab cannot inject on kind' },
  tasks,
})

import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { moveToControlPlane } from '../shared/knative-shop/placement.ts'
import { recordRequests } from '../shared/knative-shop/requests.ts'
import { CUSTOMERS, SERVING, WORKERS } from '../shared/knative-shop/scene.ts'
import { shortenTimers, startServices } from '../shared/knative-shop/services.ts'
import { kubectl } from '../shared/kubectl.ts'
import { tasks } from './tasks.ts'

const ON_WORKERS = {
  nodeSelector: { dedicated: 'autoscaler' },
  tolerations: [{ key: 'dedicated', value: 'autoscaler', effect: 'NoSchedule' }],
}

export const lab = defineLab({
  id: 'knative-autoscaler',
  title: "Losing Knative's autoscaler",
  module: 'knative',
  minutes: 20,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  // A lost worker is noticed after 20 s instead of 50 s, so that the learner does not have to wait so long.
  timers: { nodeMonitorGraceSeconds: 20 },
  addons: ['knative'],
  probes: [CUSTOMERS],
  recorder: { writes: 'sparse' },
  setup,
  direct: recordRequests,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab runs an HAProxy on cp-1 as its gateway, and the nodes of kind have none',
  },
  classDebriefing: { onTheWay: ['activator-unharmed', 'no-standby', 'not-served-yet'] },
  tasks,
})

/** Reserves the workers for the autoscaler, so that nothing else is lost with a worker. */
async function setup(lab: SetupContext): Promise<void> {
  await shortenTimers(lab)
  await kubectl(lab, 'label', 'node', ...WORKERS, 'dedicated=autoscaler')
  await kubectl(lab, 'taint', 'node', ...WORKERS, 'dedicated=autoscaler:NoSchedule')
  const patch = JSON.stringify({ spec: { template: { spec: ON_WORKERS } } })
  await kubectl(lab, '-n', SERVING, 'patch', 'deployment/autoscaler', '-p', patch)
  await moveToControlPlane(lab, 'autoscaler')
  await startServices(lab)
}

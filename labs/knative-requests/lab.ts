import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { CONTROL_PLANE_TAINT, moveToControlPlane } from '../shared/knative-shop/placement.ts'
import { recordRequests } from '../shared/knative-shop/requests.ts'
import { CUSTOMERS, SERVING, WORKERS } from '../shared/knative-shop/scene.ts'
import { shortenTimers, startServices } from '../shared/knative-shop/services.ts'
import { tasks } from './tasks.ts'

export const lab = defineLab({
  id: 'knative-requests',
  title: 'Requests through the activator',
  module: 'knative',
  minutes: 25,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['knative'],
  probes: [CUSTOMERS],
  recorder: { writes: 'sparse' },
  setup,
  direct: recordRequests,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab runs an HAProxy on cp-1 as its gateway, and the nodes of kind have none',
  },
  tasks,
})

/** Leaves the activator and the shop's Pod on one worker, and the other worker empty. */
async function setup(lab: SetupContext): Promise<void> {
  await shortenTimers(lab)
  await kubectl(lab, 'cordon', ...WORKERS)
  await moveToControlPlane(lab, 'activator')
  await kubectl(lab, 'taint', 'node', 'cp-1', CONTROL_PLANE_TAINT)
  const itsNode = ['-l', 'app=activator', '-o', 'jsonpath={.items[0].spec.nodeName}']
  await kubectl(lab, 'uncordon', await kubectl(lab, '-n', SERVING, 'get', 'pods', ...itsNode))
  await startServices(lab)
  await kubectl(lab, 'uncordon', ...WORKERS)
}

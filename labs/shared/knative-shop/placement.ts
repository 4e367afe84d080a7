/** Moves Pods to cp-1, so that the loss of a worker hits only the part of Knative that a lab is about. */
import type { SetupContext } from '../../../src/grading/index.ts'
import { kubectl } from '../kubectl.ts'
import { STEP_MS } from './limits.ts'
import { SERVING } from './scene.ts'

export const CONTROL_PLANE_TAINT = 'node-role.kubernetes.io/control-plane:NoSchedule'

/** Repeats a kubectl command until it succeeds. */
export function succeeds(lab: SetupContext, ...args: readonly string[]): Promise<void> {
  const run = () => kubectl(lab, ...args).then(() => true)
  return lab.until(`kubectl ${args.join(' ')}`, run, STEP_MS)
}

/**
 * Opens cp-1 to all Pods, and moves Knative's programs there, except `staying`. The workers must refuse new Pods. Stops
 * `autoscaler-hpa`, because no Knative Service of the lab uses it.
 */
export async function moveToControlPlane(lab: SetupContext, staying: string): Promise<void> {
  await kubectl(lab, 'taint', 'node', 'cp-1', `${CONTROL_PLANE_TAINT}-`)
  await kubectl(lab, '-n', SERVING, 'scale', 'deployment/autoscaler-hpa', '--replicas=0')
  const others = [`--selector=app!=${staying},k8s-app!=kube-proxy`, '--all-namespaces']
  const onWorkers = '--field-selector=spec.nodeName!=cp-1,spec.nodeName!='
  await kubectl(lab, 'delete', 'pod', ...others, onWorkers, '--grace-period=3', '--wait=false')
  for (const name of ['controller', 'webhook', 'autoscaler', 'activator'])
    await succeeds(lab, '-n', SERVING, 'rollout', 'status', `deployment/${name}`, '--timeout=50s')
}

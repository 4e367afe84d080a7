/** Sets up the Knative Services `shop` and `report`, and the gateway through which users reach them. */
import type { SetupContext } from '../../../src/grading/index.ts'
import { create, kubectl } from '../kubectl.ts'
import { startGateway } from './gateway.ts'
import { REPORT_STARTUP_SECONDS, STEP_MS } from './limits.ts'
import { succeeds } from './placement.ts'
import { CUSTOMERS, REPORT, SERVING, SHOP } from './scene.ts'

const SETTINGS = {
  // The last Pod of a revision is kept for 30 s by default.
  'config-autoscaler': { 'scale-to-zero-grace-period': '6s', 'allow-zero-initial-scale': 'true' },
  // The defaults are 60 s, 40 s and 10 s.
  'config-leader-election': {
    'lease-duration': '15s',
    'renew-deadline': '10s',
    'retry-period': '2s',
  },
}

/** `report` starts without a Pod, and is idle after 6 s without a request instead of 60 s. */
const SOON_IDLE = {
  'autoscaling.knative.dev/initial-scale': '0',
  'autoscaling.knative.dev/window': '6s',
}

const service = (name: string, startupSeconds: number, annotations: object = {}): object => ({
  apiVersion: 'serving.knative.dev/v1',
  kind: 'Service',
  metadata: { name, namespace: 'default' },
  spec: {
    template: {
      metadata: { annotations },
      spec: {
        containers: [
          {
            image: 'dev.local/hello:1',
            env: [{ name: 'STARTUP_SECONDS', value: String(startupSeconds) }],
            readinessProbe: { httpGet: { path: '/readyz' } },
          },
        ],
      },
    },
  },
})

/** Shortens Knative's timers. A program reads those of the election only when it starts. */
export async function shortenTimers(lab: SetupContext): Promise<void> {
  for (const [name, data] of Object.entries(SETTINGS))
    await kubectl(lab, '-n', SERVING, 'patch', 'configmap', name, '-p', JSON.stringify({ data }))
}

export async function startServices(lab: SetupContext): Promise<void> {
  for (const each of [service(SHOP, 0), service(REPORT, REPORT_STARTUP_SECONDS, SOON_IDLE)])
    // A webhook that has just moved may not be reachable yet.
    await lab.until("Knative's webhook", () => create(lab, [each]).then(() => true), STEP_MS)
  await startGateway(lab)
  await succeeds(lab, 'wait', 'revision', '--all', '--for=condition=Ready')
  const ask = () => lab.exec('workstation', ['curl', '-sSf', '-m', '20', CUSTOMERS.url])
  await lab.until('the shop to respond', () => ask().then(() => true), STEP_MS)
}

/** A shop whose requests pass through Linkerd: for each request, the front end `web` asks the back end `stock`. */
import type { SetupContext } from '../../src/grading/index.ts'
import { create, kubectl } from './kubectl.ts'

const NAMESPACE = 'shop'
const NODE_PORT = 30_080
const PORT = 8080
/** Time for kube-proxy and the proxies to learn that a Pod is ending, so that replacing a Pod fails no request. */
const DRAIN_SECONDS = 5
/** Without a request, a container gets almost no CPU time on a busy node, and the shop fails for that reason alone. */
const CPU = '100m'
const START_MS = 180_000

/** The requests of the shop's users. kube-proxy on cp-1 forwards each request to `web`. */
export const SHOP_PROBE = {
  name: 'shop',
  url: `http://cp-1:${NODE_PORT}/`,
  everyMs: 500,
  timeoutMs: 3_000,
} as const

/** Installs the shop, and waits until both of its Pods are ready. `placement` has further fields of their spec. */
export async function openShop(lab: SetupContext, placement: object = {}): Promise<void> {
  const annotations = { 'linkerd.io/inject': 'enabled', 'config.linkerd.io/proxy-cpu-request': CPU }
  const objects = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE, annotations } },
    service('stock', { ports: [{ port: 80, targetPort: PORT }] }),
    service('web', {
      type: 'NodePort',
      ports: [{ port: 80, targetPort: PORT, nodePort: NODE_PORT }],
    }),
    deployment('stock', [], placement),
    deployment('web', [{ name: 'UPSTREAM', value: 'stock:80' }], placement),
  ]
  // With the failure policy Fail, the API server refuses a Service if the injector is slow to answer.
  for (const object of objects) {
    const created = () =>
      create(lab, [object]).then(
        () => true,
        () => false,
      )
    await lab.until('the API server to accept the shop', created, START_MS)
  }
  const ready = '--output=jsonpath={.items[*].status.readyReplicas}'
  await lab.until(
    'the shop’s Pods',
    async () => (await kubectl(lab, '-n', NAMESPACE, 'get', 'deployments', ready)) === '1 1',
    START_MS,
  )
}

function service(name: string, spec: object): object {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: NAMESPACE },
    spec: { selector: { app: name }, ...spec },
  }
}

function deployment(name: string, env: readonly object[], placement: object): object {
  const labels = { app: name }
  const container = {
    name,
    image: 'halab.dev/web:1',
    env,
    resources: { requests: { cpu: CPU } },
    ports: [{ containerPort: PORT }],
    readinessProbe: {
      httpGet: { path: '/readyz', port: PORT },
      periodSeconds: 2,
      timeoutSeconds: 3,
    },
    lifecycle: { preStop: { sleep: { seconds: DRAIN_SECONDS } } },
  }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: NAMESPACE, labels },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          ...placement,
          terminationGracePeriodSeconds: 2 * DRAIN_SECONDS,
          containers: [container],
        },
      },
    },
  }
}

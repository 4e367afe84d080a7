/** Prepares a cluster that still works: a shop behind the balancer, and a webhook whose Pods share one worker. */
import type { SetupContext } from '../../src/grading/index.ts'
import { certificateScript } from '../shared/webhook-certificate.ts'
import { STAGING } from './admission.ts'
import { CONTROL_PLANES, WORKERS, drawIncident } from './draw.ts'
import { SHOP, SHOP_NODE_PORT, configurationOf, serverOf } from './manifests.ts'

const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg'
/** Users enter through the control plane nodes, so only the Service's endpoints decide which Pod they reach. */
const SITE = `
# Users reach the shop here: http://lb/
frontend shop
    bind *:80
    default_backend node-ports

backend node-ports
    balance roundrobin
    default-server check port 10256 inter 2s fall 2 rise 1
${CONTROL_PLANES.map((node) => `    server shop-via-${node} ${node}:${SHOP_NODE_PORT}\n`).join('')}`

export async function setup(context: SetupContext): Promise<void> {
  const { exec, readFile, unit, until, writeFile } = context
  const incident = drawIncident(context.seed)
  const { name, worker } = incident
  const bash = (script: string, input = '') =>
    exec('workstation', ['bash', '-ceuo', 'pipefail', `cd; ${script}`], { input })
  const others = WORKERS.filter((each) => each !== worker).join(' ')

  await writeFile('lb-1', HAPROXY_CONFIG, (await readFile('lb-1', HAPROXY_CONFIG)) + SITE)
  await unit('lb-1', 'reload', 'haproxy')
  const { stdout: caBundle } = await bash(certificateScript(name, 365))
  // A connection that is made during the reload may be reset.
  await until('the API behind the load balancer', () =>
    bash(`kubectl cordon ${others}`).then(
      () => true,
      () => false,
    ),
  )
  await bash(
    `mkdir -p manifests; tee manifests/${name}.yaml | kubectl apply -f -
    kubectl -n ${name} create secret tls tls --cert=.tls/crt --key=.tls/key; rm -r .tls
    kubectl -n ${name} rollout status deployment/${name} --timeout=50s
    kubectl uncordon ${others}`,
    serverOf(incident),
  )
  await bash(
    `kubectl create namespace ${STAGING}
    tee manifests/shop.yaml | kubectl apply -f -
    kubectl -n shop rollout status deployment/shop --timeout=50s`,
    SHOP,
  )
  await bash('curl -sSf --retry 20 --retry-delay 1 --retry-all-errors --max-time 2 http://lb/')
  await bash(
    `echo --- >>manifests/${name}.yaml; tee -a manifests/${name}.yaml | kubectl apply -f -`,
    configurationOf(incident, caBundle),
  )
  await until('the webhook to refuse a Pod', async () => {
    const asked = await bash(
      'kubectl run probe --image=halab.dev/web --dry-run=server 2>&1 || true',
    )
    return asked.stdout.includes('denied the request')
  })
}

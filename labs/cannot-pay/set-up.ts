/** Prepares a cluster that still works: the ledger, and one Pod that serves the payments page and books orders. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { SetupContext } from '../../src/grading/index.ts'
import { installLedger, ledgerAt } from '../shared/ledger/index.ts'
import { LEDGER_NODE, WORKERS, drawIncident } from './scene.ts'

const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg'
const SITE = `
# Customers reach the payments page here: http://lb/
listen payments
    bind *:80
    server node-port cp-1:30080
`

export async function setup(lab: SetupContext): Promise<void> {
  const { worker } = drawIncident(lab.seed)
  const others = WORKERS.filter((each) => each !== worker).join(' ')
  const input = await readFile(join(import.meta.dirname, 'payments.yaml'), 'utf8')
  const start = `cd; mkdir -p manifests; kubectl cordon ${others}
    tee manifests/payments.yaml | kubectl apply -f -
    kubectl -n shop rollout status statefulset/payments --timeout=50s
    kubectl uncordon ${others}`
  await Promise.all([
    installLedger(lab, LEDGER_NODE),
    lab.exec('workstation', ['bash', '-ceuo', 'pipefail', start], { input }),
  ])
  // This comes last, because the reload may reset a connection of kubectl.
  await lab.writeFile('lb-1', HAPROXY_CONFIG, (await lab.readFile('lb-1', HAPROXY_CONFIG)) + SITE)
  await lab.unit('lb-1', 'reload', 'haproxy')
  const retry = 'curl -sSf --retry 20 --retry-delay 1 --retry-all-errors --max-time 2'.split(' ')
  for (const url of ['http://lb/', `${ledgerAt(LEDGER_NODE)}/health/bookings`])
    await lab.exec('workstation', [...retry, url])
}

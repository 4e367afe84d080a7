/** A ledger outside Kubernetes, which shows work that was done twice or not at all. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { History, SetupContext } from '../../../src/grading/index.ts'
import { PORT } from './limits.mjs'
import type { auditOf } from './protocol.mjs'

export type Audit = ReturnType<typeof auditOf>

const SOURCES = ['book', 'delay', 'limits', 'main', 'protocol'].map((name) => `${name}.mjs`)
const FOLDER = '/opt/ledger'
const LEDGER_FILE = '/var/lib/ledger.json'

export const ledgerAt = (host: string): string => `http://${host}:${PORT}`

/** Starts the ledger as a service on `node`. Without `patienceSeconds`, orders wait for ever. */
export async function installLedger(
  lab: SetupContext,
  node: string,
  patienceSeconds?: number,
): Promise<void> {
  await Promise.all(
    SOURCES.map(async (name) =>
      lab.writeFile(
        node,
        `${FOLDER}/${name}`,
        await readFile(join(import.meta.dirname, name), 'utf8'),
      ),
    ),
  )
  const unit = `[Unit]
Description=The ledger

[Service]
ExecStart=/opt/halab/node --max-semi-space-size=1 ${FOLDER}/main.mjs ${LEDGER_FILE} ${patienceSeconds ?? ''}
Restart=always

[Install]
WantedBy=multi-user.target
`
  await lab.writeFile(node, '/etc/systemd/system/ledger.service', unit)
  await lab.exec(node, ['systemctl', 'enable', '--now', 'ledger'])
}

/** Sends a request from the ledger's own node. Throws if no answer comes within 5 s. */
export async function askLedger(lab: SetupContext, node: string, path: string): Promise<string> {
  return (await lab.exec(node, ['curl', '-sSf', '-m', '5', ledgerAt('127.0.0.1') + path])).stdout
}

export async function readAudit(lab: SetupContext, node: string): Promise<Audit> {
  return JSON.parse(await askLedger(lab, node, '/audit')) as Audit
}

/** The node from which the newest entry came. A Pod's address has the last byte of its node's address as its third. */
export function lastWritersNode(history: History, { lastAddress }: Audit): string | undefined {
  const isFrom = (address: string) =>
    lastAddress === address || lastAddress.startsWith(`10.244.${address.split('.')[3]}.`)
  return history.machines().find(({ address }) => isFrom(address))?.name
}

/** Restarts the ledger without entries and tokens. */
export async function emptyLedger(lab: SetupContext, node: string): Promise<void> {
  await lab.unit(node, 'stop', 'ledger')
  await lab.exec(node, ['rm', '-f', LEDGER_FILE])
  await lab.unit(node, 'start', 'ledger')
  await lab.until('the ledger', () => readAudit(lab, node).then(() => true), 20_000)
}

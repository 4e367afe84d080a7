/**
 * Does to the connections what a rolling restart does: each API server leaves the balancer, loses its clients, and returns.
 * The servers themselves keep running, because three real starts would take more CPU than the rest of the incident.
 */
import type { SetupContext } from '../../src/grading/index.ts'
import { AWAY_SECONDS, OVERFULL_CONNECTIONS, PILE_UP_LIMIT_MS } from './limits.ts'
import { BALANCER, restartOrder } from './scene.ts'

type Lab = Pick<SetupContext, 'exec' | 'seed' | 'until'>

const ASK = 'ask() { echo "$1" | socat - /var/lib/haproxy/admin.sock; }'
/** One command does both halves, so that a pause cannot leave a server outside. */
const OUT_AND_IN = `${ASK}
for server; do ask "set server $server state maint; shutdown sessions server $server"; done
sleep ${AWAY_SECONDS}
for server; do ask "set server $server state ready"; done
sleep 0.5`

async function ask({ exec }: Lab, question: string): Promise<string> {
  return (await exec(BALANCER, ['sh', '-c', `${ASK}; ask "$1"`, 'haproxy', question])).stdout
}

/** Finds a node's API server by its address, because the learner may have renamed servers and backends. */
async function entriesOf(lab: Lab, node: string): Promise<{ id: string; connections: number }[]> {
  const address = `172.30.0.1${node.at(-1)}:6443`
  return (await ask(lab, 'show stat'))
    .split('\n')
    .map((line) => line.split(','))
    .filter((columns) => columns.includes(address))
    .map(([backend, server, , , open]) => ({
      id: `${backend}/${server}`,
      connections: Number(open),
    }))
}

export async function rollingRestart(lab: Lab, order: readonly string[]): Promise<void> {
  for (const node of order) {
    const ids = (await entriesOf(lab, node)).map(({ id }) => id)
    if (ids.length === 0) throw new Error(`${node} is not behind the load balancer`)
    await lab.exec(BALANCER, ['sh', '-ec', OUT_AND_IN, 'haproxy', ...ids])
  }
}

/** Brings about the state of the alert. `isNeedless` ends the attempts early. */
export async function pileUp(lab: Lab, isNeedless = () => false): Promise<void> {
  const order = restartOrder(lab.seed)
  const isPiledUp = async () => {
    if (isNeedless()) return true
    await rollingRestart(lab, order)
    const entries = await entriesOf(lab, order[0]!)
    return entries.some(({ connections }) => connections >= OVERFULL_CONNECTIONS)
  }
  await lab.until('the incident to begin', isPiledUp, PILE_UP_LIMIT_MS)
}

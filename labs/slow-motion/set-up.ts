/** Gives the balancer a TCP check and etcd the leader that the seed has chosen, and slows down one disk. */
import type { SetupContext } from '../../src/grading/index.ts'
import { ORDERS } from '../shared/orders.ts'
import { CONTROL_PLANES, drawIncident } from './draw.ts'
import { SYNC_MS } from './limits.ts'

const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg'

export async function setup(context: SetupContext): Promise<void> {
  const { exec, fault, readFile, seed, unit, writeFile } = context
  const { slow, leader } = drawIncident(seed)
  await exec('workstation', ['kubectl', 'create', 'namespace', ORDERS])
  await writeFile('lb-1', HAPROXY_CONFIG, withTcpCheck(await readFile('lb-1', HAPROXY_CONFIG)))
  await unit('lb-1', 'reload', 'haproxy')
  await moveLeader(context, leader)
  await fault({ fault: 'slow-disk', target: slow, amount: SYNC_MS, hidden: true })
}

export async function moveLeader({ exec }: SetupContext, node: string): Promise<void> {
  const endpoints = CONTROL_PLANES.map((each) => `https://${each}:2379`).join()
  const ownId = `$(etcdctl endpoint status | cut -d, -f2 | tr -d ' ')`
  const move = `etcdctl --endpoints ${endpoints} move-leader "${ownId}"`
  await exec(node, ['bash', '-ceuo', 'pipefail', move])
}

/**
 * The check that kubeadm's guide describes. With a check of /readyz, the server beside a slow follower would leave the
 * rotation and return by chance, and so would the incident.
 */
function withTcpCheck(config: string): string {
  return config.replace(
    /^ +option httpchk.*?default-server [^\n]*/ms,
    '    default-server check inter 1s fall 2 rise 2 on-marked-down shutdown-sessions',
  )
}

/** Prepares a cluster that looks highly available, but has the weaknesses that the course has shown. */
import type { SetupContext } from '../../src/grading/index.ts'
import { ORDERS } from '../shared/orders.ts'
import { BALANCERS, WORKERS } from './rules.ts'
import { onlyServerOf } from './schedule.ts'

const HAPROXY = '/etc/haproxy/haproxy.cfg'
const BACKUP = '/var/backups/etcd-last-night.db'
/** Like most cloud load balancers, this one tries only once to forward a user's connection. */
const SITE = `
# Users reach the site here: http://lb/
frontend web
    bind *:80
    default_backend workers

backend workers
    balance roundrobin
    retries 0
    timeout connect 800ms
    timeout check 800ms
    default-server check inter 500ms fastinter 250ms fall 2 rise 2
${WORKERS.map((name) => `    server ${name} ${name}:30080\n`).join('')}`

export async function setup(context: SetupContext): Promise<void> {
  const { apply, exec, until } = context
  await apply('web.yaml')
  await exec('workstation', ['kubectl', 'create', 'namespace', ORDERS])
  await weakenBalancers(context)
  await until('the API behind the load balancer', async () => {
    await exec('workstation', ['kubectl', 'get', '--raw', '/readyz'])
    return true
  })
  await exec('workstation', ['kubectl', 'rollout', 'status', 'deployment/web', '--timeout=60s'])
  const retry = ['--retry', '60', '--retry-delay', '1', '--retry-all-errors', '--max-time', '2']
  await exec('workstation', ['curl', '-sSf', ...retry, 'http://lb/'])
  await exec('cp-1', ['sh', '-c', `mkdir -p /var/backups && etcdctl snapshot save ${BACKUP}`])
}

/** Both balancers forward to one API server. The second one is not a standby, and does not know the site. */
async function weakenBalancers({ seed, readFile, unit, writeFile }: SetupContext): Promise<void> {
  await unit('lb-2', 'stop', 'keepalived')
  await unit('lb-2', 'disable', 'keepalived')
  const others = new RegExp(`^ +server (?!${onlyServerOf(seed)} ).*\\n`, 'gm')
  for (const node of BALANCERS) {
    const api = (await readFile(node, HAPROXY)).replace(others, '')
    await writeFile(node, HAPROXY, node === 'lb-1' ? api + SITE : api)
    // A reload would leave the old process and its connections to the other servers for some seconds.
    await unit(node, 'restart', 'haproxy')
  }
}

/** Prepares a healthy cluster for the drills: an application behind both balancers, and a backup on every node. */
import type { SetupContext } from '../../src/grading/index.ts'
import { BACKUP, BALANCERS, CONTROL_PLANES, HAPROXY_CONFIG, WORKERS } from './failures.ts'

const SITE = `
# Users reach the application here: http://lb/
frontend web
    bind *:80
    default_backend workers

backend workers
    balance roundrobin
    default-server check inter 500ms fall 2 rise 1
${WORKERS.map((name) => `    server ${name} ${name}:30080\n`).join('')}`

export async function setup(context: SetupContext): Promise<void> {
  const { apply, exec, readFile, unit, writeFile } = context
  const backUp = (node: string, folders: readonly string[]) =>
    exec(node, ['tar', '-cPf', BACKUP, ...folders])
  await apply('web.yaml')
  await Promise.all([
    ...BALANCERS.map(async (node) => {
      await writeFile(node, HAPROXY_CONFIG, (await readFile(node, HAPROXY_CONFIG)) + SITE)
      await unit(node, 'reload', 'haproxy')
      await backUp(node, ['/etc/haproxy'])
    }),
    ...[...CONTROL_PLANES, ...WORKERS].map((node) =>
      backUp(node, ['/etc/kubernetes', '/var/lib/kubelet/pki']),
    ),
  ])
  const retry = ['--retry', '60', '--retry-delay', '1', '--retry-all-errors', '--max-time', '2']
  await exec('workstation', ['curl', '-sSf', ...retry, 'http://lb/'])
  // Run kubectl only when the new HAProxy answers, because a connection made during the reload may be reset.
  await exec('workstation', ['kubectl', 'rollout', 'status', 'deployment/web', '--timeout=60s'])
}

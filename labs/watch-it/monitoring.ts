/** Starts Prometheus on lb-1, outside the cluster that it watches, and lets it reach the metrics of every node. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { SetupContext } from '../../src/grading/index.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
const HOST = 'lb-1'
export const PROMETHEUS_URL = `http://${HOST}:9090`
const CONFIG = '/etc/prometheus/prometheus.yml'

/** Each port that listens on 127.0.0.1 only, and the port at which `prometheus.yml` expects it. */
const FORWARDED = [
  { component: 'etcd', local: 2381, open: 9381 },
  { component: 'scheduler', local: 10259, open: 9259 },
  { component: 'controller-manager', local: 10257, open: 9257 },
] as const

export async function startMonitoring(setup: SetupContext): Promise<void> {
  await Promise.all([...CONTROL_PLANES.map((node) => forwardPorts(setup, node)), configure(setup)])
  await startUnit(setup, HOST, 'prometheus', [
    `ExecStart=prometheus --config.file=${CONFIG} --storage.tsdb.path=/var/lib/prometheus --storage.tsdb.retention.time=6h`,
    `ExecReload=promtool check config ${CONFIG}`,
    'ExecReload=kill -HUP $MAINPID',
  ])
  const ask = `curl -fs ${PROMETHEUS_URL}/-/ready || true`
  await setup.until(
    'Prometheus to be ready',
    async () => (await setup.exec(HOST, ['sh', '-c', ask])).stdout !== '',
  )
}

/** Changing the manifests instead would restart etcd and cause two failovers before the lab is ready. */
async function forwardPorts(setup: SetupContext, node: string): Promise<void> {
  for (const { component, local, open } of FORWARDED)
    await startUnit(setup, node, `forward-${component}`, [
      `ExecStart=socat TCP4-LISTEN:${open},fork,reuseaddr TCP4:127.0.0.1:${local}`,
    ])
}

async function configure(setup: SetupContext): Promise<void> {
  const own = (file: string) => readFile(join(import.meta.dirname, file), 'utf8')
  await setup.apply('monitoring.yaml')
  const create = 'kubectl -n kube-system create token prometheus --duration=720h'
  const { stdout: token } = await setup.exec('workstation', create.split(' '))
  const ca = await setup.readFile('cp-1', '/etc/kubernetes/pki/ca.crt')
  await setup.writeFile(HOST, '/etc/prometheus/token', token, 0o600)
  await setup.writeFile(HOST, '/etc/prometheus/ca.crt', ca)
  await setup.writeFile(HOST, CONFIG, await own('prometheus.yml'))
  const rules = 'control-plane.yml'
  await setup.writeFile(HOST, `/etc/prometheus/rules/${rules}`, await own(rules))
}

/** Writes a unit with these lines in its section `[Service]`, and starts it, also after each reboot. */
async function startUnit(
  setup: SetupContext,
  node: string,
  name: string,
  service: readonly string[],
): Promise<void> {
  const lines = ['[Service]', ...service, 'Restart=always', '', '[Install]']
  const text = `${lines.join('\n')}\nWantedBy=multi-user.target\n`
  await setup.writeFile(node, `/etc/systemd/system/${name}.service`, text)
  await setup.exec(node, ['systemctl', 'enable', '--now', name])
}

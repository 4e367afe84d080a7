/** Starts the shop and cluster DNS on the workers, makes the mistake, and waits until customers notice it. */
import type { SetupContext } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { mistakeOf } from './mistakes.ts'
import { HAPROXY_CONFIG, NOT_COUNTED, SHOP, WORKERS } from './scene.ts'

/** Customers enter through cp-1. A worker's kube-proxy may be cut off, too, and would then keep its old rules. */
const SITE = `
# Customers reach the shop here: http://lb/
frontend shop
    mode http
    bind *:80
    default_backend shop

backend shop
    mode http
    option httpchk GET /readyz
    default-server check inter 1s fall 2 rise 1
    server via-cp-1 cp-1:30080
`

export async function setup(lab: SetupContext): Promise<void> {
  const { exec, readFile, unit, until, writeFile } = lab
  const statusOf = async (url: string) => {
    const curl = ['curl', '-s', '-m', '2', '-o', '/dev/null', '-w', '%{http_code}', url]
    return (await exec('workstation', curl)).stdout
  }

  await lab.apply('shop.yaml')
  await writeFile('lb-1', HAPROXY_CONFIG, (await readFile('lb-1', HAPROXY_CONFIG)) + SITE)
  await unit('lb-1', 'reload', 'haproxy')
  await kubectl(lab, 'label', 'node', 'cp-1', `${NOT_COUNTED}=`)
  await kubectl(lab, '-n', SHOP, 'rollout', 'status', 'deployment/shop', '--timeout=55s')
  await moveDnsToWorkers(lab)
  for (const url of ['http://lb/', ...WORKERS.map((worker) => `http://${worker}:30080/`)])
    await until('the shop to answer', async () => (await statusOf(url)) === '200')

  await mistakeOf(lab.seed).make(lab)
  const marked = ['--for=condition=Ready=Unknown', '--timeout=55s']
  await kubectl(lab, 'wait', 'node', ...WORKERS, ...marked)
  await until('the shop to fail', async () => (await statusOf('http://lb/')) === '503')
}

/** The former Pods are deleted by force, because terminating Pods would keep the new ones from spreading. */
async function moveDnsToWorkers(lab: SetupContext): Promise<void> {
  const inSystem = (...args: readonly string[]) => kubectl(lab, '-n', 'kube-system', ...args)
  await kubectl(lab, 'cordon', 'cp-1')
  await inSystem('delete', 'pod', '-l', 'k8s-app=kube-dns', '--force')
  await inSystem('rollout', 'status', 'deployment/coredns', '--timeout=55s')
  await kubectl(lab, 'uncordon', 'cp-1')
}

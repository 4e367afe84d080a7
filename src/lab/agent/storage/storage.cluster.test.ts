/** Claims in a real lab: its scheduler and controller manager, halab's provisioner, and halab's kubelet. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { halabForTests, type Halab } from '../testing/halab.ts'

const LAB = 'storage'
const FOLDER = '/var/local-path-provisioner'
let halab: Halab

beforeAll(async () => {
  halab = await halabForTests()
  const up = await halab.run(['up', 'node-loss', '--name', LAB, '--json'])
  expect(up.code, up.stderr).toBe(0)
}, 300_000)

afterAll(async () => {
  await halab[Symbol.asyncDispose]()
})

const on = async (node: string, script: string) =>
  (await halab.on(LAB, node, 'bash', '-euc', script)).trim()
const run = (script: string) => on('workstation', script)
/** Waits in the lab, because each `halab exec` costs more than a `kubectl`. */
const until = (command: string, text: string) =>
  run(`for _ in {1..60}; do ${command} 2>&1 | grep -F "${text}" && exit; sleep 2; done
    ${command} >&2; exit 1`)
function apply(...items: object[]): Promise<string> {
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  return run(`kubectl apply -f - <<<'${list}'`)
}
const ready = (pod: string) => until(`kubectl get pod ${pod}`, '1/1     Running')
const eventOf = (object: string, text: string) => until(`kubectl events --for ${object}`, text)

const REQUEST = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } }
const WAITING = {
  terminationGracePeriodSeconds: 1,
  containers: [
    {
      name: 'main',
      image: 'halab.dev/shell',
      command: ['sleep', 'infinity'],
      volumeMounts: [{ name: 'data', mountPath: '/store' }],
    },
  ],
}
const core = (kind: string, name: string, spec: object) => {
  return { apiVersion: 'v1', kind, metadata: { name }, spec }
}
const claim = (name: string, more: object = {}) =>
  core('PersistentVolumeClaim', name, { ...REQUEST, ...more })
const pod = (name: string, claimName = name, more: object = {}) =>
  core('Pod', name, {
    ...WAITING,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
    ...more,
  })
const storageClass = (name: string, more: object) => {
  return { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name }, ...more }
}
/** A PersistentVolume on w-1, with a claim and a Pod of the same name. */
function handMade(name: string, source: object): object[] {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['w-1'] }]
  const volume = core('PersistentVolume', name, {
    accessModes: REQUEST.accessModes,
    capacity: REQUEST.resources.requests,
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
    ...source,
  })
  return [volume, claim(name, { storageClassName: '', volumeName: name }), pod(name)]
}

test('a StatefulSet keeps its data, and stays bound to its lost node', async () => {
  const labels = { app: 'db' }
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: WAITING },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: REQUEST }],
  }
  await apply({ ...core('StatefulSet', 'db', spec), apiVersion: 'apps/v1' })
  await ready('db-0')
  await run(`kubectl exec db-0 -- sh -c 'echo kept >/store/file'; kubectl delete pod db-0`)
  await ready('db-0')
  expect(await run('kubectl exec db-0 -- cat /store/file')).toBe('kept')
  const worker = await run(`kubectl get pod db-0 -o jsonpath='{.spec.nodeName}'`)
  expect(await on(worker, `cat ${FOLDER}/pvc-*_default_data-db-0/file`)).toBe('kept')

  const taint = `kubectl taint node ${worker} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`
  await run(`lab power-off ${worker}; ${taint}`)
  await eventOf('pod/db-0', "2 node(s) didn't match PersistentVolume's node affinity")
  await run(`lab power-on ${worker}; ${taint}-`)
  await ready('db-0')
  expect(await run('kubectl exec db-0 -- cat /store/file')).toBe('kept')

  await run('kubectl delete statefulset db; kubectl delete pvc data-db-0')
  await until('kubectl get pv', 'No resources found')
  expect(await on(worker, `ls ${FOLDER}`)).toBe('')
}, 600_000)

test('a retained volume keeps its files until its policy changes, also after a pause', async () => {
  await apply(
    storageClass('keep', {
      provisioner: 'halab.dev/local-path',
      volumeBindingMode: 'WaitForFirstConsumer',
      reclaimPolicy: 'Retain',
    }),
    claim('keep', { storageClassName: 'keep' }),
    pod('keep', 'keep', { nodeSelector: { 'kubernetes.io/hostname': 'w-2' } }),
  )
  await ready('keep')
  await run('kubectl exec keep -- touch /store/file; kubectl delete pod/keep pvc/keep')
  await until('kubectl get pv', 'Released')
  for (const verb of ['pause', 'resume']) expect((await halab.run([verb, LAB])).code).toBe(0)
  expect(await on('w-2', `ls ${FOLDER}/*`)).toBe('file')
  const patch = '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
  await run(`kubectl patch $(kubectl get pv -o name) -p '${patch}'`)
  await until('kubectl get pv', 'No resources found')
  expect(await on('w-2', `ls ${FOLDER}`)).toBe('')
}, 400_000)

test('hand-made volumes mount, and what cannot be served gets an Event', async () => {
  await on('w-1', 'mkdir /mnt/disk; echo local >/mnt/disk/file')
  await apply(
    ...handMade('local', { local: { path: '/mnt/disk' } }),
    ...handMade('host', { hostPath: { path: '/data/new' } }),
    ...handMade('missing', { local: { path: '/mnt/missing' } }),
    ...handMade('nfs', { nfs: { server: 'w-1', path: '/srv' } }),
    pod('elsewhere', 'host', { nodeName: 'w-2' }),
    claim('shared', { accessModes: ['ReadWriteMany'] }),
    pod('shared'),
    storageClass('cloud', { provisioner: 'disks.example.com' }),
    claim('cloud', { storageClassName: 'cloud' }),
  )
  await ready('local')
  expect(await run('kubectl exec local -- cat /store/file')).toBe('local')
  await ready('host')
  await run('kubectl exec host -- touch /store/file')
  expect(await on('w-1', 'ls /data/new')).toBe('file')
  expect(await eventOf('pod/missing', '/mnt/missing is not a directory')).toContain('FailedMount')
  expect(await eventOf('pod/nfs', 'neither local nor a hostPath')).toContain('FailedMount')
  expect(await eventOf('pod/elsewhere', 'does not match w-2')).toContain('FailedMount')
  expect(await eventOf('pvc/shared', 'cannot be ReadWriteMany')).toContain('ProvisioningFailed')
  expect(await eventOf('pvc/cloud', 'NoProvisioner')).toContain('disks.example.com')
}, 400_000)

import { rm, writeFile } from 'node:fs/promises'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { ProcessSpec } from '../../engines/types.ts'
import { HalabError } from '../../../lib/errors.ts'
import type { KubeContainer, KubePod } from '../../../lib/kube-client/index.ts'
import { createContainerRuntime } from '../runtime/container-runtime.ts'
import type { PodWorker } from './pod-worker.ts'
import { createFakeNode, type FakeNode } from '../testing/fake-node.ts'
import { workerOf } from '../testing/worker-of.ts'

let node: FakeNode
let worker: PodWorker | undefined
let events: string[]

beforeEach(() => {
  const address = { address: '127.0.0.36', podCidr: '127.0.36.0/24' }
  node = createFakeNode({ name: 'w-1', role: 'worker', ...address })
  events = []
})
afterEach(async () => {
  worker?.detach()
  await node[Symbol.asyncDispose]()
})

const event = (_pod: KubePod, _type: string, reason: string, message: string) =>
  void events.push(`${reason} ${message}`)
const podOf = (
  container: Partial<KubeContainer>,
  more: Partial<KubePod['spec']> = {},
): KubePod => ({
  metadata: { uid: 'uid', namespace: 'default', name: 'web' },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'main', image: 'test/sh:1', args: ['exec sleep 1000'], ...container }],
    ...more,
  },
})
const main = () => worker?.status().containerStatuses?.[0]
const until = (check: () => unknown) => vi.waitFor(check, 10_000)

test('a crashed container restarts even if a volume cannot be updated', async () => {
  const go = node.path('/var/go')
  let isGone = false
  const prepare = async () => {
    if (isGone) throw new HalabError('mount-failed', 'configmap "settings" not found')
  }
  const volumes = {
    prepare,
    withClaims: (pod: KubePod) => pod,
    remove: async () => undefined,
    removeOrphans: async () => undefined,
  }
  const script = `while ! rm ${go}; do sleep 0.02; done 2>/dev/null; exit 1`
  worker = workerOf(node, podOf({ args: [script] }), { event, volumes })
  await until(() => expect(main()?.state).toHaveProperty('running'))
  isGone = true
  await writeFile(go, '')
  await until(() => expect(main()).toMatchObject({ restartCount: 1, state: { running: {} } }))
  expect(events).toContain('FailedMount configmap "settings" not found')
})

test('a terminating Pod stays ready for as long as its probe succeeds', async () => {
  const well = node.path('/var/well')
  await writeFile(well, '')
  const args = ["trap '' TERM; while :; do sleep 0.05; done"]
  const readinessProbe = {
    exec: { command: ['test', '-e', well] },
    periodSeconds: 0.1,
    failureThreshold: 1,
  }
  worker = workerOf(node, podOf({ args, readinessProbe }))
  await until(() => expect(main()?.ready).toBe(true))
  const ended = worker.terminate(60)
  await until(() => expect(node.started[0]?.by).toEqual(['SIGTERM kubelet']))
  expect(main()?.ready).toBe(true)
  await rm(well)
  await until(() => expect(main()?.ready).toBe(false))
  void worker.terminate(0)
  await ended
})

test('a container restarts with a new image, and the sandbox starts with the first real program', async () => {
  const withImage = (image: string) => podOf({ image })
  worker = workerOf(node, withImage('simulated:1'), { event })
  await until(() => expect(main()).toMatchObject({ image: 'simulated:1', state: { running: {} } }))
  expect(node.sandboxes.size).toBe(0)
  const { podIP } = worker.status()
  for (const [restartCount, image] of [
    [1, 'test/sh:1'],
    [2, 'test/sh:2'],
  ] as const) {
    worker.update(withImage(image))
    await until(() => expect(main()).toMatchObject({ image, restartCount, state: { running: {} } }))
  }
  expect([...node.sandboxes]).toEqual(['uid'])
  expect(worker.status().podIP).toBe(podIP)
  expect(node.components()).toHaveLength(1)
  expect(events).toContain('Killing Container main definition changed, will be restarted')
})

test('a Pod restarts completely in a new sandbox if its sandbox was ended on the node', async () => {
  worker = workerOf(node, podOf({}), { event })
  await until(() => expect(main()?.state).toHaveProperty('running'))
  const { podIP } = worker.status()
  node.sandboxes.clear()
  worker.requestSync()
  await until(() => expect(main()).toMatchObject({ restartCount: 1, state: { running: {} } }))
  expect([...node.sandboxes]).toEqual(['uid'])
  expect(worker.status().podIP).toBe(podIP)
  expect(events.join()).toContain('SandboxChanged')
})

test('a container that has completed does not run again after it was removed on the node', async () => {
  const runtime = createContainerRuntime(node, () => ({ entrypoint: ['sh', '-c'], args: [] }))
  const containers = [
    { name: 'main', image: 'test/sh:1', args: ['true'] },
    { name: 'other', image: 'test/sh:1', args: ['exec sleep 1000'] },
  ]
  worker = workerOf(node, podOf({}, { containers, restartPolicy: 'OnFailure' }), { runtime })
  await until(() => expect(main()?.state).toHaveProperty('terminated'))
  await until(() => expect(node.started).toHaveLength(2))
  runtime.forget(runtime.latest('uid', 'main')?.id ?? '')
  await runtime.latest('uid', 'other')?.stop(0)
  await until(() => expect(runtime.latest('uid', 'other')?.restart).toBe(1))
  expect(node.started).toHaveLength(3)
  expect(main()?.state).toHaveProperty('terminated')
})

test('a restarted kubelet finds a container that is still starting, and does not start a second one', async () => {
  const gate = Promise.withResolvers<void>()
  const slow = Object.create(node, {
    start: { value: (spec: ProcessSpec) => gate.promise.then(() => node.start(spec)) },
  }) as FakeNode
  const runtime = createContainerRuntime(slow, () => ({ entrypoint: ['sh', '-c'], args: [] }))
  const start = vi.spyOn(runtime, 'start')
  for (const kubelets of [1, 2]) {
    worker?.detach()
    worker = workerOf(slow, podOf({}), { runtime })
    await until(() => expect(start).toHaveBeenCalledTimes(kubelets))
  }
  gate.resolve()
  await until(() => expect(main()).toMatchObject({ restartCount: 0, state: { running: {} } }))
  // A kubelet that has not seen the first run yet may ask for the container a second time. The runtime must not start
  // it again.
  const [[identity, request] = []] = start.mock.calls
  await runtime.start(identity!, request!, AbortSignal.timeout(1000))
  expect(node.started).toHaveLength(1)
})

test('after a power-off only containers that should run again are restarted', async () => {
  const status = (name: string, state: object) => ({
    name,
    image: 'test/sh:1',
    imageID: '',
    ready: true,
    restartCount: 0,
    containerID: `halab://${name}`,
    state,
  })
  const containerStatuses = [
    status('done', { terminated: { exitCode: 0, reason: 'Completed' } }),
    status('main', { running: { startedAt: '2026-11-21T08:00:00Z' } }),
  ]
  const containers = containerStatuses.map(({ name, image }) => {
    return { name, image, args: ['exec sleep 1000'] }
  })
  const started = () => node.started.map(({ component }) => component)

  const once = podOf({}, { containers, restartPolicy: 'Never' })
  worker = workerOf(node, { ...once, status: { containerStatuses } })
  await until(() => expect(worker?.status().phase).toBe('Failed'))
  expect(worker.status().containerStatuses?.[1]?.state?.terminated).toMatchObject({
    exitCode: 255,
    reason: 'Unknown',
    containerID: 'halab://main',
    startedAt: '2026-11-21T08:00:00Z',
  })
  worker.detach()

  const retried = podOf({}, { containers, restartPolicy: 'OnFailure' })
  worker = workerOf(node, { ...retried, status: { containerStatuses } })
  await until(() => expect(started()).toEqual(['pod/default/web/main']))
})

test('a Pod that completes before its deadline does not fail later', async () => {
  // The Pod has a deadline of 1 s. A sync counts as late from 950 ms on, because the timer for the deadline may fire
  // early.
  const deadline = Date.now() + 950
  let isLookedAtLate = false
  const statusChanged = () => void (isLookedAtLate ||= Date.now() > deadline)
  const spec = { restartPolicy: 'Never', activeDeadlineSeconds: 1 }
  worker = workerOf(node, podOf({ args: ['exit 0'] }, spec), { event, statusChanged })
  await until(() => expect(worker?.status().phase).toBe('Succeeded'))
  await until(() => expect(isLookedAtLate).toBe(true))
  expect(worker.status().phase).toBe('Succeeded')
  expect(events.join()).not.toContain('deadline')
})

test('sidecars are ended when an init container has failed permanently', async () => {
  const image = 'test/sh:1'
  const initContainers = [
    { name: 'side', image, args: ['exec sleep 1000'], restartPolicy: 'Always' },
    { name: 'init', image, args: ['exit 1'] },
  ]
  worker = workerOf(node, podOf({}, { initContainers, restartPolicy: 'Never' }))
  expect(main()?.state?.waiting?.reason).toBe('PodInitializing')
  await until(() => expect(node.started[0]?.by).toEqual(['SIGTERM kubelet']))
  await until(() => expect(node.components()).toEqual([]))
  expect(worker.status().phase).toBe('Failed')
})

test('a failed preStop hook is reported as an event', async () => {
  const lifecycle = { preStop: { exec: { command: ['false'] } } }
  worker = workerOf(node, podOf({ lifecycle }), { event })
  await until(() => expect(main()?.state).toHaveProperty('running'))
  await worker.terminate(5)
  expect(events.join()).toContain('FailedPreStopHook PreStopHook failed')
})

test('a container ended by its liveness probe restarts at once, even after a clean exit', async () => {
  const args = ["trap 'exit 0' TERM; while :; do sleep 0.02; done"]
  const livenessProbe = { exec: { command: ['false'] }, periodSeconds: 0.05, failureThreshold: 1 }
  const seen = new Set<string | undefined>()
  const states: object[] = []
  const statusChanged = () => {
    seen.add(worker?.status().phase)
    states.push(main()?.state ?? {})
  }
  const spec = { restartPolicy: 'OnFailure' }
  worker = workerOf(node, podOf({ args, livenessProbe }, spec), { event, statusChanged })
  await until(() => expect(main()?.restartCount).toBeGreaterThan(1))
  expect([...seen]).not.toContain('Succeeded')
  // The status must never say `terminated`. With the policy OnFailure, a container that exits with 0 does not run
  // again, so the API server would refuse `running` after `terminated`.
  expect(states.filter((state) => 'terminated' in state)).toEqual([])
  expect(main()?.lastState?.terminated).toMatchObject({ exitCode: 0, reason: 'Completed' })
})

test('between a crash and the next start, the status shows how the container ended', async () => {
  const states: unknown[] = []
  const statusChanged = () => void states.push(main()?.state)
  worker = workerOf(node, podOf({ args: ['exit 3'] }), { event, statusChanged })
  await until(() => expect(main()?.state?.waiting?.reason).toBe('CrashLoopBackOff'))
  const first = states.findIndex(
    (state) => (state as object | undefined) && 'terminated' in (state as object),
  )
  expect(states[first]).toMatchObject({ terminated: { exitCode: 3, reason: 'Error' } })
  expect(states.slice(first)).not.toContainEqual({ waiting: { reason: 'ContainerCreating' } })
  expect(events.join()).toContain(
    'BackOff Back-off restarting failed container main in pod web_default(uid)',
  )
})

test('the preStop hook of a sidecar runs while the main container ends, and its SIGTERM follows later', async () => {
  const said = node.path('/var/said')
  const image = 'test/sh:1'
  const side = {
    name: 'side',
    image,
    args: ['exec sleep 1000'],
    restartPolicy: 'Always',
    lifecycle: { preStop: { exec: { command: ['sh', '-c', `echo hook >>${said}`] } } },
  }
  const args = [
    `trap 'while ! test -e ${said}; do sleep 0.02; done; exit 0' TERM; while :; do sleep 0.02; done`,
  ]
  worker = workerOf(node, podOf({ args }, { initContainers: [side] }))
  await until(() => expect(main()?.state).toHaveProperty('running'))
  await worker.terminate(10)
  expect(node.started.map(({ by }) => by)).toEqual([['SIGTERM kubelet'], ['SIGTERM kubelet']])
})

test('the preStop hook of a simulated container is skipped without an error', async () => {
  const lifecycle = { preStop: { exec: { command: ['sleep', '5'] } } }
  worker = workerOf(node, podOf({ image: 'simulated:1', lifecycle }), { event })
  await until(() => expect(main()?.state).toHaveProperty('running'))
  await worker.terminate(5)
  expect(events.join()).not.toContain('PreStopHook')
})

test('kubectl debug works while a Pod is still initializing', async () => {
  const initContainers = [{ name: 'waits', image: 'test/sh:1', args: ['exec sleep 1000'] }]
  const ephemeralContainers = [{ name: 'looks', image: 'test/sh:1', args: ['exec sleep 1000'] }]
  worker = workerOf(node, podOf({}, { initContainers }))
  await until(() => expect(node.components()).toEqual(['pod/default/web/waits']))
  worker.update(podOf({}, { initContainers, ephemeralContainers }))
  await until(() => expect(node.components()).toContain('pod/default/web/looks'))
})

test('a container whose new image does not exist waits, and runs again when the image is corrected', async () => {
  worker = workerOf(node, podOf({}), { event })
  await until(() => expect(main()?.state).toHaveProperty('running'))
  worker.update(podOf({ image: 'nginx:doesnotexist' }))
  await until(() =>
    expect(main()?.state?.waiting?.reason).toMatch(/^(ErrImagePull|ImagePullBackOff)$/),
  )
  expect(events.join('\n')).toContain('Failed Failed to pull image "nginx:doesnotexist"')
  expect(node.started).toHaveLength(1)
  worker.update(podOf({}))
  await until(() => expect(main()).toMatchObject({ restartCount: 1, state: { running: {} } }))
})

test('a resize shows in the status, restarts the container if its policy says so, and must fit on the node', async () => {
  const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }]
  const sized = (cpu: string, memory: string) => ({
    ...podOf({ resizePolicy, resources: { requests: { cpu, memory } } }),
    status: worker?.status() ?? {},
  })
  worker = undefined
  worker = workerOf(node, sized('100m', '10Mi'), { event })
  await until(() => expect(main()?.state).toHaveProperty('running'))

  worker.update(sized('200m', '10Mi'))
  await until(() => expect(events.join()).toContain('ResizeCompleted'))
  const requests = { cpu: '200m', memory: '10Mi' }
  expect(main()).toMatchObject({ resources: { requests }, allocatedResources: requests })
  expect(events.join()).not.toContain('Killing')

  const pending = () => worker?.status().conditions?.find(({ type }) => type === 'PodResizePending')
  worker.update(sized('1000', '10Mi'))
  expect(pending()).toMatchObject({ status: 'True', reason: 'Infeasible' })
  expect(main()?.resources).toEqual({ requests })

  worker.update(sized('200m', '20Mi'))
  await until(() => expect(main()).toMatchObject({ restartCount: 1, state: { running: {} } }))
  expect(pending()).toBeUndefined()
})

import { expect, it } from 'vitest'
import { TARGET, TOPIC } from '../labs/kubeadm-upgrade/versions.ts'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import type { LiveQuery } from '../src/grading/index.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader } from './kubeadm-upgrade.ts'
import { CONTROL_PLANES, evidenceOf, NODES } from './kubeadm-upgrade/progress.ts'
import versions from '../toolchain/versions.json' with { type: 'json' }

const OLD = versions['kubernetes-previous'].version

/** A ready lab with a Pod of web on w-1. Each step takes a second. */
function lab() {
  const log = createEvidenceLog()
  for (const node of NODES) log.node(500, node, 'True')
  for (const node of NODES) log.start(500, `${node}/kubelet`, 0)
  const web = { node: 'w-1', phase: 'Running', owner: 'ReplicaSet/web-1' }
  log.pod(500, 'web', web)
  log.pod(500, 'proxy', { ...web, owner: 'DaemonSet/kube-proxy' })
  log.ready(1000)
  let ms = 1000
  const tick = (): number => (ms += 1000)
  const stored = { configuration: TARGET, proxy: TARGET }
  const get = async (path: string) => ({
    ok: true,
    value: path.includes('configmaps')
      ? { data: { ClusterConfiguration: `kubernetesVersion: v${stored.configuration}\n` } }
      : { spec: { template: { spec: { containers: [{ image: `proxy:v${stored.proxy}` }] } } } },
  })
  const runs = (node: string, part: string, version = TARGET): void =>
    void log.write(tick(), {
      kind: 'note',
      topic: TOPIC,
      text: '',
      values: { node, part, version },
    })
  const cordon = (node: string): void => log.node(tick(), node, 'True', { unschedulable: true })
  const uncordon = (node: string): void => log.node(tick(), node, 'True')
  const controlPlane = (node: string): void => {
    runs(node, 'etcd', '3.7.0-0')
    for (const part of ['apiserver', 'controller-manager', 'scheduler']) runs(node, `kube-${part}`)
  }
  const drain = (node: string): void => {
    cordon(node)
    if (node === web.node) log.pod(tick(), 'web', { ...web, deleting: true, deleted: true })
  }
  const kubelet = (node: string): void => {
    drain(node)
    runs(node, 'kubelet')
    uncordon(node)
  }
  return {
    history: log.history,
    /** Records a Ready web Pod, named after its node. */
    webOn: (node: string, more = {}) =>
      log.pod(tick(), node, { ...web, node, ready: true, ...more }),
    stored,
    runs,
    cordon,
    uncordon,
    controlPlane,
    drain,
    kubelet,
    restart(node: string): void {
      log.exit(tick(), `${node}/kubelet`, 0, { code: 0 })
      log.start(tick(), `${node}/kubelet`, 0)
    },
    /** Lets time pass in which writes succeed or fail. */
    writes(forMs: number, ok: boolean): void {
      const from = log.history.api('lb', 'write').at(-1)?.to ?? 1000
      log.probe(from, (ms += forMs), ok)
    },
    verdict: (task: string) =>
      judged(grader, task, { history: log.history, query: { get } as unknown as LiveQuery }),
  }
}

it('upgrades to the version that halab installs', () => {
  expect(TARGET).toBe(versions.kubernetes.version)
})

it('passes an upgrade in the order of the official guide', async () => {
  const { controlPlane, kubelet, writes, verdict } = lab()
  for (const node of CONTROL_PLANES) {
    controlPlane(node)
    kubelet(node)
  }
  kubelet('w-1')
  writes(1000, true)
  expect(await verdict('kubelets')).toBe('fail old-kubelet')
  expect(await verdict('drained')).toBe('fail not-done-yet')
  expect(await verdict('writes-continued')).toBe('fail not-done-yet')
  kubelet('w-2')
  writes(1000, true)
  for (const task of ['first-node', 'control-plane', 'kubelets', 'drained', 'writes-continued'])
    expect(await verdict(task)).toBe('pass ok')
})

it('names the lines of evidence about the versions of a node', () => {
  const { controlPlane, history } = lab()
  controlPlane('cp-1')
  controlPlane('cp-2')
  expect(evidenceOf(history, ['cp-2'])).toEqual(Array(4).fill(expect.any(Number)))
})

it('does not count a node whose API server was rolled back', async () => {
  const { controlPlane, runs, verdict } = lab()
  controlPlane('cp-2')
  runs('cp-2', 'kube-apiserver', OLD)
  expect(await verdict('first-node')).toBe('fail not-upgraded')
})

it('notices manifests that were edited by hand', async () => {
  const { controlPlane, stored, verdict } = lab()
  CONTROL_PLANES.forEach(controlPlane)
  Object.assign(stored, { configuration: OLD, proxy: OLD })
  expect(await verdict('first-node')).toBe('fail old-configuration')
  expect(await verdict('control-plane')).toBe('fail old-addons')
})

it('fails two nodes that are upgraded together, even when both have finished', async () => {
  const { controlPlane, runs, verdict } = lab()
  controlPlane('cp-1')
  runs('cp-3', 'etcd', '3.7.0-0')
  expect(await verdict('control-plane')).toBe('fail not-upgraded')
  controlPlane('cp-2')
  controlPlane('cp-3')
  expect(await verdict('control-plane')).toBe('fail together')
})

it.each(['w-1', 'cp-3'])('fails the kubelet of %s before the last API server', async (node) => {
  const { controlPlane, kubelet, verdict } = lab()
  controlPlane('cp-1')
  controlPlane('cp-2')
  kubelet(node)
  controlPlane('cp-3')
  expect(await verdict('kubelets')).toBe('fail kubelet-too-new')
})

it('waits until the last node is uncordoned', async () => {
  const { controlPlane, kubelet, cordon, verdict } = lab()
  CONTROL_PLANES.forEach(controlPlane)
  NODES.forEach(kubelet)
  cordon('w-2')
  expect(await verdict('kubelets')).toBe('fail not-in-service')
})

it('does not take a cordon for a drain', async () => {
  const { cordon, runs, drain, verdict } = lab()
  cordon('w-1')
  runs('w-1', 'kubelet')
  drain('w-1')
  expect(await verdict('drained')).toBe('fail not-drained')
})

it.each([
  [1000, 'fail not-done-yet'],
  [60_000, 'fail not-drained'],
])('a kubelet that is noted %i ms after the uncordon: %s', async (laterMs, expected) => {
  const { drain, uncordon, writes, runs, verdict } = lab()
  drain('w-1')
  uncordon('w-1')
  writes(laterMs, true)
  runs('w-1', 'kubelet')
  expect(await verdict('drained')).toBe(expected)
})

it.each([
  ['before', 'fail not-done-yet'],
  ['after', 'fail not-drained'],
])('a kubelet that restarts %s the uncordon: %s', async (when, expected) => {
  const { drain, uncordon, restart, writes, runs, verdict } = lab()
  drain('w-1')
  if (when === 'before') restart('w-1')
  uncordon('w-1')
  writes(5000, true)
  if (when === 'after') restart('w-1')
  runs('w-1', 'kubelet')
  expect(await verdict('drained')).toBe(expected)
})

it.each(['by a drain', 'by a drain that is repeated later', 'before the drain'])(
  'fails if the last Ready web Pod is removed %s',
  async (how) => {
    const { webOn, drain, uncordon, kubelet, verdict } = lab()
    for (const node of ['w-1', 'w-2']) webOn(node)
    drain('w-1')
    webOn('w-1', { deleting: true })
    expect(await verdict('drained')).toBe('fail not-done-yet')
    if (how !== 'before the drain') drain('w-2')
    webOn('w-2', { deleting: true })
    if (how === 'by a drain that is repeated later') uncordon('w-2')
    NODES.forEach(kubelet)
    expect(await verdict('drained')).toBe('fail web-down')
  },
)

it.each([
  [4000, 'fail not-done-yet'],
  [15_000, 'fail writes-stopped'],
])('writes that fail for %i ms: %s', async (forMs, expected) => {
  const { writes, verdict } = lab()
  writes(1000, true)
  writes(forMs, false)
  writes(1000, true)
  expect(await verdict('writes-continued')).toBe(expected)
})

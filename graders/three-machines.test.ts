import { describe, expect, it } from 'vitest'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import type { Interval, LiveQuery } from '../src/grading/index.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader as external } from './three-machines-external-etcd.ts'
import { grader as stacked } from './three-machines.ts'

const NODES = ['cp-1', 'cp-2', 'cp-3']
const MACHINES = [{ name: 'cp-1', role: 'control-plane', address: '172.30.0.11' }] as const
const WITH_ENDPOINT = 'controlPlaneEndpoint: lb:6443\n'

/** A lab that became ready at 1 s. `world` holds what the grader's queries find. */
function lab(etcd: 'stacked' | 'external' = 'stacked') {
  const log = createEvidenceLog()
  const world = { config: '', hasUploaded: true, exitCode: 0, stdout: '' }
  const query = {
    async get(path: string) {
      const exists = path.endsWith('kubeadm-config') ? world.config !== '' : world.hasUploaded
      const value = {
        data: { ClusterConfiguration: world.config },
        spec: { clusterIP: '10.100.0.10' },
      }
      return exists ? { ok: true, value } : { ok: false, status: 404, reason: 'not found' }
    },
    exec: async () => ({ ok: true, value: { exitCode: world.exitCode, stdout: world.stdout } }),
  } as unknown as LiveQuery
  const topology = { controlPlanes: 3, workers: 1, etcd, balancers: 1 } as const
  const note = (ms: number, topic: string, values = {}) =>
    log.write(ms, { kind: 'note', topic, text: '', values })
  const sightings = new Map<string, Interval>()
  log.ready(1000)
  return {
    log,
    world,
    note,
    create: (ms: number) => note(ms, 'cluster', { exists: true }),
    join(ms: number, node: string) {
      log.start(ms, `${node}/kube-apiserver`, 7)
      log.node(ms, node, 'True')
      log.probe(ms, ms + 500, true, { target: node, op: 'readyz' })
      log.etcd(ms, ms + 500, node, { leader: 'cp-1' })
    },
    says: (task: string) =>
      judged(etcd === 'stacked' ? stacked : external, task, {
        history: { ...log.history, machines: () => MACHINES },
        query,
        topology,
        sightings,
      }),
  }
}

it('fails every task on empty machines, and decides nothing while it cannot see them', async () => {
  const { log, says } = lab('external')
  log.gap('balancer/lb-1', 1000, null)
  for (const task of Object.keys(external.tasks)) expect(await says(task)).toMatch(/^fail /)
  log.gap('recorder', 2000, null)
  for (const task of Object.keys(external.tasks)) expect(await says(task)).toMatch(/^error /)
})

it('wants a balancer that listens, and checks all three machines', async () => {
  const { log, world, says } = lab()
  log.start(2000, 'lb-1/haproxy', 5)
  log.balancer(2100, 'cp-1', false)
  log.balancer(2100, 'cp-2', false)
  expect(await says('balancer')).toBe('fail servers-missing')
  log.write(2200, {
    kind: 'balancer',
    balancer: 'lb-1',
    server: 'cp-3',
    up: true,
    connections: 0,
    check: 'none',
  })
  expect(await says('balancer')).toBe('fail no-health-checks')
  log.balancer(2300, 'cp-3', false)
  world.exitCode = 1
  expect(await says('balancer')).toBe('fail not-listening')
  world.exitCode = 0
  expect(await says('balancer')).toBe('fail settling')
  log.start(6000, 'w-1/kubelet', 6)
  expect(await says('balancer')).toBe('pass ok')
})

describe('kubeadm init', () => {
  const endpoints = (n: number) =>
    `${WITH_ENDPOINT}etcd:\n  external:\n    endpoints:\n${[1, 2, 3]
      .slice(0, n)
      .map((i) => `    - https://172.30.0.3${i}:2379\n`)
      .join('')}`

  it.each([
    ['stacked', '', 'fail init-unfinished'],
    ['stacked', 'clusterName: kubernetes\n', 'fail no-endpoint'],
    ['stacked', 'controlPlaneEndpoint: lb:8443\n', 'fail wrong-endpoint'],
    ['stacked', WITH_ENDPOINT, 'pass ok'],
    ['external', `${WITH_ENDPOINT}etcd:\n  local: {}\n`, 'fail stacked-etcd'],
    ['external', endpoints(1), 'fail etcd-hosts-missing'],
    ['external', endpoints(3), 'pass ok'],
  ] as const)('with %s etcd and %j: %s', async (etcd, config, verdict) => {
    const { log, world, create, join, says } = lab(etcd)
    create(2000)
    join(3000, 'cp-1')
    log.probe(3000, 4000, true)
    world.config = config
    expect(await says('init')).toBe(verdict)
  })

  it.each([
    [['172.30.0.10'], 'pass ok'],
    [['172.30.0.11'], 'fail wrong-endpoint'],
    [['172.30.0.10', '172.30.0.11'], 'fail wrong-endpoint'],
    [[], 'fail wrong-endpoint'],
  ])('with an endpoint whose name resolves to %j: %s', async (addresses, verdict) => {
    const { log, world, create, join, says } = lab()
    create(2000)
    join(3000, 'cp-1')
    log.probe(3000, 4000, true)
    world.config = 'controlPlaneEndpoint: k8s-api.example:6443\n'
    world.stdout = [...addresses, '172.30.0.10']
      .map((each) => `${each}     STREAM \n${each}     DGRAM\n`)
      .join('')
    expect(await says('init')).toBe(verdict)
  })

  it('does not count the answers of an earlier cluster', async () => {
    const { log, world, create, join, says } = lab()
    world.config = WITH_ENDPOINT
    create(2000)
    join(3000, 'cp-1')
    log.probe(3000, 4000, true)
    create(5000)
    expect(await says('init')).toBe('fail init-unfinished')
    join(6000, 'cp-1')
    expect(await says('init')).toBe('fail endpoint-silent')
  })
})

it('says why a machine is not part of the control plane', async () => {
  const { log, world, create, join, says } = lab()
  create(2000)
  join(3000, 'cp-1')
  expect(await says('control-planes')).toBe('fail not-joined')
  world.hasUploaded = false
  expect(await says('control-planes')).toBe('fail certificates-gone')
  log.start(4000, 'cp-2/kube-apiserver', 6)
  expect(await says('control-planes')).toBe('fail own-cluster')
  log.exit(5000, 'cp-2/kube-apiserver', 6)
  log.node(6000, 'cp-2', 'True')
  expect(await says('control-planes')).toBe('fail joined-as-worker')
  log.node(7000, 'cp-2', 'absent')
  join(8000, 'cp-2')
  join(9000, 'cp-3')
  log.etcd(9500, 10_000, 'cp-3', { leader: 'cp-1', learner: true })
  expect(await says('control-planes')).toBe('fail not-joined')
  log.etcd(10_000, 11_000, 'cp-3', { leader: 'cp-1' })
  for (const node of NODES) log.start(11_000, `${node}/kube-controller-manager`, 8)
  expect(await says('control-planes')).toBe('fail component-down')
  for (const node of NODES) log.start(11_000, `${node}/kube-scheduler`, 9)
  expect(await says('control-planes')).toBe('pass ok')
})

it('wants DNS on two machines that the worker can reach', async () => {
  const { log, world, create, says } = lab()
  const pod = (uid: string, owner: string, node: string, more = {}) =>
    log.pod(3000, uid, {
      namespace: 'kube-system',
      name: `${owner.split('/')[1]}-${uid}`,
      owner,
      node,
      ready: true,
      ...more,
    })
  create(2000)
  pod('p', 'DaemonSet/kube-proxy', 'cp-1', { ready: false })
  expect(await says('dns')).toBe('fail kube-proxy-down')
  pod('p', 'DaemonSet/kube-proxy', 'cp-1')
  pod('a', 'ReplicaSet/coredns-1', 'cp-1', { deleting: true })
  pod('b', 'ReplicaSet/coredns-2', 'cp-2')
  pod('c', 'ReplicaSet/coredns-2', 'cp-2')
  expect(await says('dns')).toBe('fail one-node')
  pod('d', 'DaemonSet/coredns', 'cp-3')
  expect([await says('dns'), await says('worker')]).toEqual(['fail no-worker', 'fail not-joined'])
  log.node(4000, 'w-1', 'True')
  world.exitCode = 1
  expect(await says('dns')).toBe('fail unreachable')
  world.exitCode = 0
  expect(await says('dns')).toBe('fail names-unknown')
  world.stdout = 'kube-dns.kube-system.svc.example.internal.\n'
  expect(await says('dns')).toBe('pass ok')
})

it.each([
  ['0 0 172.30.0.21:55006 172.30.0.10:6443  \n', 'pass ok'],
  ['0 0 172.30.0.21:55006 172.30.0.11:6443\n', 'fail past-the-balancer'],
  ['0 0 172.30.0.21:55006 172.30.0.11:6443 users:(("curl",pid=6,fd=6))\n', 'fail not-connected'],
])('follows the connections of the worker, %j: %s', async (stdout, verdict) => {
  const { log, world, create, says } = lab()
  create(2000)
  log.node(4000, 'w-1', 'True')
  world.stdout = stdout
  expect(await says('worker')).toBe(verdict)
})

it('wants one etcd cluster on the three hosts', async () => {
  const { log, says } = lab('external')
  const hosts = ['etcd-1', 'etcd-2', 'etcd-3']
  const list = (ms: number, names: readonly string[]) =>
    log.write(ms, {
      kind: 'members',
      seenFrom: 'etcd-1',
      members: names.map((name) => ({ id: name, name, peerUrls: [], learner: false })),
    })
  for (const host of hosts) log.start(2000, `${host}/etcd`, 5)
  expect(await says('etcd')).toBe('fail no-answer')
  for (const host of hosts) log.etcd(3000, 4000, host, { leader: host })
  list(4000, ['etcd-1'])
  expect(await says('etcd')).toBe('fail separate-clusters')
  list(5000, hosts)
  expect(await says('etcd')).toBe('pass ok')
})

describe('the test', () => {
  const USUAL = {
    failsMs: 2000,
    isDropped: true,
    back: true,
    byHand: false,
    isRebooted: false,
    isBlind: false,
  }

  /** Plays a test whose rounds last 30 s, of which the machine is off for 20 s. */
  function play(
    rounds: readonly Partial<typeof USUAL>[],
    { log, note, says } = lab(),
    at = 10_000,
  ) {
    for (const node of NODES) log.balancer(at - 2000, node, true)
    log.probe(at - 2000, at, true)
    note(at, 'drill')
    rounds.forEach((round, i) => {
      const { failsMs, isDropped, back, byHand, isRebooted, isBlind } = { ...USUAL, ...round }
      const [node, offMs] = [NODES[i] ?? '', at + 30_000 * i]
      const onMs = offMs + 20_000
      log.fault(offMs, 'power-off', node, 'begin', { by: 'schedule' })
      if (byHand) log.fault(offMs + 100, 'power-off', node, 'end')
      if (isDropped) log.balancer(offMs + 1000, node, false)
      if (isBlind) log.gap('recorder', offMs, offMs + failsMs)
      else log.probe(offMs, offMs + failsMs, false)
      log.fault(onMs, 'power-off', node, 'end', { by: 'schedule' })
      if (isRebooted) {
        log.fault(onMs + 1000, 'power-off', node, 'begin')
        log.fault(onMs + 2000, 'power-off', node, 'end')
      }
      log.balancer(onMs + 5000, node, true)
      log.probe(offMs + failsMs, offMs + 30_000, true)
      note(offMs + 30_000, 'round', { node, offMs, onMs, back })
    })
    return says('survives')
  }

  it.each([
    [[{}, {}, {}], 'pass ok'],
    [[{}, {}], 'fail still-testing'],
    [[{}, {}, { failsMs: 11_000 }], 'fail writes-stopped'],
    [[{ isDropped: false, back: false }], 'fail kept-in-rotation'],
    [[{}, { back: false }], 'fail not-back'],
    [[{ byHand: true }], 'fail disturbed'],
    [[{}, {}, { isRebooted: true }], 'fail disturbed'],
    [[{ failsMs: 12_000, isBlind: true }, {}, {}], 'error not-observed'],
  ])('with the rounds %j: %s', async (rounds, verdict) => {
    expect(await play(rounds)).toBe(verdict)
  })

  it('can be passed after a failed one', async () => {
    const same = lab()
    expect(await play([{ failsMs: 15_000, back: false }], same)).toBe('fail writes-stopped')
    expect(await play([{}, {}, {}], same, 45_000)).toBe('pass ok')
  })
})

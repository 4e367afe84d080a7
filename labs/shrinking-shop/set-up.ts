/** Starts the shop without priorities, then adds a default class and the other teams, and waits for the cascade to end. */
import { type SetupContext, shuffled } from '../../src/grading/index.ts'
import { create, kubectl } from '../shared/kubectl.ts'
import { LARGE_SHARE, SMALL_SHARE, TEAM_REPLICAS } from './limits.ts'
import { readNode, shareOf } from './memory.ts'
import { CLASSES, namespaceObject, shopPart, teamDeployment } from './objects.ts'
import { PARTS, SHOP, TEAMS, WORKERS, newcomerOf, nodePortOf } from './scene.ts'

const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg'
const SITE = `
# Customers reach the shop here, for example http://lb/${PARTS[0]}
frontend shop
    mode http
    bind *:80
${PARTS.map((part) => `    use_backend ${part} if { path_beg /${part} }\n`).join('')}${PARTS.map(backendOf).join('')}`

function backendOf(part: string): string {
  return `
backend ${part}
    mode http
    http-request set-path /
    default-server check inter 1s fall 2 rise 1
${WORKERS.map((node) => `    server ${node} ${node}:${nodePortOf(part)}\n`).join('')}`
}

interface Pod {
  readonly metadata: {
    readonly namespace: string
    readonly name: string
    readonly labels?: Readonly<Record<string, string>>
    readonly deletionTimestamp?: string
  }
  readonly spec: { readonly nodeName?: string }
  readonly status: {
    readonly nominatedNodeName?: string
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
  }
}

export async function setup(lab: SetupContext): Promise<void> {
  const node = await readNode(lab)
  const [large, small] = [shareOf(node, LARGE_SHARE), shareOf(node, SMALL_SHARE)]
  await Promise.all([startShop(lab, large), publishShop(lab)])
  const newcomer = newcomerOf(lab.seed)
  // The small Pods come first. During the cascade the workers look overfull, so that even a small Pod would preempt.
  const bystanders = TEAMS.filter((app) => app !== newcomer)
  await create(lab, [
    ...CLASSES,
    ...TEAMS.map(({ namespace }) => namespaceObject(namespace)),
    ...bystanders.map((app) => teamDeployment(app, small)),
  ])
  await lab.until('the small Pods to get a node', async () => {
    const placed = (await allPods(lab)).filter(({ spec }) => spec.nodeName)
    return bystanders.every(
      ({ namespace }) =>
        placed.filter(({ metadata }) => metadata.namespace === namespace).length === TEAM_REPLICAS,
    )
  })
  await create(lab, [teamDeployment(newcomer, large)])
  await settle(lab)
  await keepOnePageDown(lab)
}

async function settle(lab: SetupContext): Promise<void> {
  await lab.until('the shop to settle', async () => {
    const pods = await allPods(lab)
    return pods.some(({ spec }) => !spec.nodeName) && pods.every(isSettled)
  })
}

/**
 * On a busy machine the cascade can take another order, and leave two pages with one Pod each. Customers would notice
 * nothing, so the place of one page's Pod goes to the other page.
 */
async function keepOnePageDown(lab: SetupContext): Promise<void> {
  const pods = (await allPods(lab)).filter(({ metadata }) => metadata.namespace === SHOP)
  const partOf = (pod: Pod | undefined) => pod?.metadata.labels?.['app']
  const [lucky, unlucky] = pods.filter(({ spec }) => !spec.nodeName)
  const last = pods.find((pod) => pod.spec.nodeName && partOf(pod) === partOf(unlucky))
  if (!lucky || !last) return
  const metadata = { namespace: SHOP, name: lucky.metadata.name }
  const target = { kind: 'Node', name: last.spec.nodeName }
  await create(lab, [{ apiVersion: 'v1', kind: 'Binding', metadata, target }])
  await kubectl(lab, '-n', SHOP, 'delete', 'pod', last.metadata.name)
  await settle(lab)
}

/** The evidence shows commands, so this one names no team. */
async function allPods(lab: SetupContext): Promise<readonly Pod[]> {
  return (JSON.parse(await kubectl(lab, 'get', '--raw', '/api/v1/pods')) as { items: Pod[] }).items
}

/**
 * The scheduler preempts the youngest Pods first, and the replacements of its last victims find no room. So the part
 * that starts first is the one that stays down.
 */
async function startShop(lab: SetupContext, memory: string): Promise<void> {
  const [first = '', ...others] = shuffled(lab.seed, 'parts', PARTS)
  await create(lab, [namespaceObject(SHOP), ...shopPart(first, memory)])
  await kubectl(lab, '-n', SHOP, 'rollout', 'status', 'deployments', '--timeout=60s')
  await create(
    lab,
    others.flatMap((part) => shopPart(part, memory)),
  )
  await kubectl(lab, '-n', SHOP, 'rollout', 'status', 'deployments', '--timeout=60s')
}

async function publishShop({ readFile, unit, writeFile }: SetupContext): Promise<void> {
  await writeFile('lb-1', HAPROXY_CONFIG, (await readFile('lb-1', HAPROXY_CONFIG)) + SITE)
  await unit('lb-1', 'reload', 'haproxy')
}

/** True if the Pod is ready, or has no node and no prospect of one. */
function isSettled({ metadata, spec, status }: Pod): boolean {
  const has = (type: string, value: string) =>
    (status.conditions ?? []).some((each) => each.type === type && each.status === value)
  if (metadata.deletionTimestamp) return false
  return spec.nodeName
    ? has('Ready', 'True')
    : has('PodScheduled', 'False') && !status.nominatedNodeName
}

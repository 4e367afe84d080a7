/**
 * Repeats the trigger after each `lab start`. The same release alone would prove nothing, because the cascade has given
 * all Pods of the shop the default priority. So a second Deployment follows, with the highest class that teams may use.
 */
import type { Director, StartReply } from '../../src/grading/index.ts'
import { type PodList, podsPath, shopRepaired } from './health.ts'
import { create, kubectl } from '../kubectl.ts'
import { readNode } from './read-node.ts'
import { AFTERMATH_MS, HANDLED_LIMIT_MS, LARGE_SHARE, TEAM_REPLICAS } from './limits.ts'
import { shareOf } from './memory.ts'
import { CLASSES, URGENT, namespaceObject, teamDeployment } from './objects.ts'
import { type App, SHOP, newcomerOf, podsOf } from './scene.ts'

/** Topics of the notes about a test. The second note has the values of `Findings`, unless the test has broken off. */
export const TEST_BEGAN = 'test'
export const TEST_ENDED = 'test-ended'

type Findings = {
  /** The highest priority of a Pod of the shop. */
  readonly shopPriority: number
  /** Whether a Pod of the ordinary release got a node. */
  readonly gotRoom: boolean
}

interface Deployment {
  readonly status?: { readonly conditions?: readonly { readonly type: string }[] }
}

export async function direct(director: Director): Promise<void> {
  const newcomer = newcomerOf(director.seed)
  const rush = { ...newcomer, name: `${newcomer.name}-rush` }
  for (;;) {
    await director.untilStart(() => reply(director))
    director.note(TEST_BEGAN, 'The test begins')
    // The learner can make every step fail. After a reset the next call throws, too, which ends the director.
    const findings = await test(director, newcomer, rush).catch(() => undefined)
    const untilMs = director.now()
    await withdraw(director, newcomer, rush).catch(() => undefined)
    director.note(TEST_ENDED, 'The test is over', findings && { ...findings, untilMs })
  }
}

async function reply(director: Director): Promise<StartReply> {
  const { status, message } = await shopRepaired(director)
  return status === 'pass'
    ? { accept: 'The test has begun, and takes about 10 s. Change nothing until it is over.' }
    : { refuse: `the test needs a repaired shop. ${message.replace(/\.$/, '')}` }
}

async function test(director: Director, newcomer: App, rush: App): Promise<Findings> {
  const { items } = JSON.parse(await kubectl(director, 'get', '--raw', podsPath(SHOP))) as PodList
  const shopPriority = Math.max(...items.map(({ spec }) => spec.priority ?? 0))
  const memory = shareOf(await readNode(director), LARGE_SHARE)
  await remove(director, newcomer, rush)
  const sinceMs = director.now()
  const podsSince = (app: App) =>
    podsOf(director.history, app).filter(({ firstSeenMs }) => firstSeenMs >= sinceMs)

  // A class that exists stays as the learner has made it, and a refusal may be the learner's protection.
  const submit = (objects: readonly object[]) => create(director, objects).catch(() => undefined)
  await submit([...CLASSES, namespaceObject(newcomer.namespace), teamDeployment(newcomer, memory)])
  const gotRoom = await director
    .until(
      'a Pod of the release to get a node',
      () => Promise.resolve(podsSince(newcomer).some(({ node }) => node !== null)),
      HANDLED_LIMIT_MS,
    )
    .then(
      () => true,
      () => false,
    )

  await submit([teamDeployment(rush, memory, URGENT)])
  const isHandled = async () =>
    podsSince(rush).filter(({ node, reason }) => node ?? reason).length >= TEAM_REPLICAS ||
    isRefused(director, rush)
  if (gotRoom) await director.until('the urgent Pods', isHandled, HANDLED_LIMIT_MS)
  await director.sleep(AFTERMATH_MS)
  return { shopPriority, gotRoom }
}

/** True if the API server has refused the Deployment or one of its Pods. */
async function isRefused({ query }: Director, { namespace, name }: App): Promise<boolean> {
  const found = await query.get<Deployment>(
    `/apis/apps/v1/namespaces/${namespace}/deployments/${name}`,
  )
  if (!found.ok) return found.status === 404
  return (found.value.status?.conditions ?? []).some(({ type }) => type === 'ReplicaFailure')
}

/** Frees the room again, so that the shop recovers and the learner can try something else. */
async function withdraw(director: Director, newcomer: App, rush: App): Promise<void> {
  const scale = ['scale', 'deployment', newcomer.name, '--replicas=0']
  await kubectl(director, '-n', newcomer.namespace, ...scale).catch(() => undefined)
  await remove(director, rush)
}

/** Deletes Deployments of one namespace, and waits until their Pods are gone. */
async function remove(director: Director, ...apps: readonly [App, ...App[]]): Promise<void> {
  const names = apps.map(({ name }) => name)
  await kubectl(
    director,
    '-n',
    apps[0].namespace,
    'delete',
    'deployment',
    ...names,
    '--ignore-not-found',
  )
  const pods = () => apps.flatMap((app) => podsOf(director.history, app))
  const areGone = () => Promise.resolve(pods().every(({ deletedMs }) => deletedMs !== null))
  await director.until('the Pods of the release to end', areGone, HANDLED_LIMIT_MS)
}

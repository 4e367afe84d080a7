/**
 * One test. The same release alone would prove nothing, because the cascade has given all the shop’s Pods the default
 * priority. So another team releases as much. Then all teams, and a new one, follow with the highest class that they may
 * use. Small Pods then show whether the protection locks out that new team or the system.
 */
import type { Director, PodLife, Test, TestSpec } from '../../src/grading/index.ts'
import { create, kubectl } from '../shared/kubectl.ts'
import { type PodList, podsPath, shopRepaired } from './health.ts'
import {
  AFTERMATH_MS,
  ENDED_LIMIT_MS,
  HANDLED_LIMIT_MS,
  LARGE_SHARE,
  SMALL_SHARE,
  TEAM_REPLICAS,
} from './limits.ts'
import { readNode, shareOf } from './memory.ts'
import { CLASSES, URGENT, namespaceObject, singlePod, teamDeployment } from './objects.ts'
import { type App, SHOP, SYSTEM, TEAMS, newcomerOf, podsOf } from './scene.ts'

interface Deployment {
  readonly status?: { readonly conditions?: readonly { readonly type: string }[] }
}

export const test: TestSpec = {
  brief:
    'A team deploys large Pods and must be able to use the free capacity. Then any team, even a new one, may deploy more with the highest class that is open to all. Each page must keep two ready Pods.',
  async obstacle(director) {
    const { status } = await shopRepaired(director)
    return status === 'pass' ? undefined : 'the shop is not healthy. lab hint serve helps with that'
  },
  // The job of the first team is done, so that the test finds the free room that the workers have.
  async prepare(lab) {
    const { namespace, name } = newcomerOf(lab.seed)
    const scale = ['scale', 'deployment', name, '--replicas=0']
    await kubectl(lab, '-n', namespace, ...scale).catch(() => undefined)
  },
  async run(lab) {
    const { items } = JSON.parse(await kubectl(lab, 'get', '--raw', podsPath(SHOP))) as PodList
    const shopPriority = Math.max(...items.map(({ spec }) => spec.priority ?? 0))
    const host = await readNode(lab)
    const [memory, small] = [shareOf(host, LARGE_SHARE), shareOf(host, SMALL_SHARE)]
    const team = { namespace: lab.another(TEAMS, newcomerOf(lab.seed)).namespace, name: 'batch' }
    const newTeam = `team-${crypto.randomUUID().slice(0, 4)}`
    const namespaces = [newTeam, ...TEAMS.map(({ namespace }) => namespace)]
    const rush = namespaces.map((namespace) => ({ namespace, name: 'launch' }))
    const website = { namespace: newTeam, name: 'website' }
    const addon = { namespace: SYSTEM, name: 'addon' }
    lab.afterwards((director) => kubectl(director, 'delete', 'namespace', newTeam, '--wait=false'))
    lab.afterwards((director) => remove(director, [...rush, team, addon]))

    // A class that exists stays as the learner has made it, and a refusal may be the learner's protection.
    const submit = (objects: readonly object[]) => create(lab, objects).catch(() => undefined)
    const sinceMs = lab.strike(`${team.namespace} releases four large Pods`, {
      team: team.namespace,
    })
    const newPods = (app: App) =>
      podsOf(lab.history, app).filter(({ firstSeenMs }) => firstSeenMs >= sinceMs)
    const hasNode = (app: App) => newPods(app).some(({ node }) => node !== null)
    await submit([...CLASSES, namespaceObject(team.namespace), teamDeployment(team, memory)])
    const gotRoom = await lab.within(HANDLED_LIMIT_MS, () => hasNode(team))

    lab.strike(`Each team, and the new ${newTeam}, releases four large ${URGENT} Pods`, {
      team: newTeam,
    })
    await submit(
      rush.flatMap((app) => [namespaceObject(app.namespace), teamDeployment(app, memory, URGENT)]),
    )
    const isHandled = async (app: App) =>
      newPods(app).filter(({ node, reason }) => node ?? reason).length >= TEAM_REPLICAS ||
      isRefused(lab, app)
    const areHandled = async () => (await Promise.all(rush.map(isHandled))).every(Boolean)
    if (!(await lab.within(HANDLED_LIMIT_MS, areHandled)) && gotRoom)
      throw new Error('the scheduler did not handle the urgent Pods')
    await lab.sleep(AFTERMATH_MS)

    // These Pods come last, because during a preemption the workers look overfull even to a small Pod.
    await deletionsEnd(lab)
    await submit([singlePod(website, small), singlePod(addon, small, 'system-cluster-critical')])
    const waiting = () => [website, addon].find((app) => !hasNode(app))
    await lab.within(HANDLED_LIMIT_MS, () => !waiting())
    return { shopPriority, gotRoom, lockedOut: waiting()?.namespace ?? '' }
  },
}

/** A Pod that is still terminating holds its room, and that must not count against the learner. */
function deletionsEnd(lab: Test): Promise<boolean> {
  const isEnding = ({ deletingMs, deletedMs }: PodLife) => deletingMs !== null && deletedMs === null
  return lab.within(ENDED_LIMIT_MS, () => !lab.history.pods({ since: 'boot' }).some(isEnding))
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
async function remove(director: Director, apps: readonly App[]): Promise<void> {
  for (const { namespace, name } of apps)
    await kubectl(director, '-n', namespace, 'delete', 'deployment', name).catch(() => undefined)
  const areGone = async () =>
    apps
      .flatMap((app) => podsOf(director.history, app))
      .every(({ deletedMs }) => deletedMs !== null)
  await director.until('the released Pods to end', areGone, ENDED_LIMIT_MS)
}

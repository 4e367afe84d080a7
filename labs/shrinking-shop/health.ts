/** Whether the shop is repaired. The first task asks this, and so does the director before a test. */
import {
  type GraderContext,
  type History,
  type Timeline,
  type Verdict,
  allHold,
  appUp,
  during,
  fail,
  judge,
  listed,
  pass,
  podsReady,
  soFar,
  unanswered,
} from '../../src/grading/index.ts'
import { LARGE_SHARE, SHOP_REPLICAS, STABLE_MS } from './limits.ts'
import { NODE_PATH, type NodeMemory, bytesOf, shareOf } from './memory.ts'
import { PARTS, SHOP, newcomerOf, podsOf } from './scene.ts'

type Lab = Pick<GraderContext, 'history' | 'query' | 'seed' | 'now'>

export interface PodList {
  readonly items: readonly {
    readonly metadata: { readonly name: string }
    readonly spec: {
      readonly priority?: number
      readonly containers: readonly {
        readonly resources?: { readonly requests?: { readonly memory?: string } }
      }[]
    }
  }[]
}

export const podsPath = (namespace: string): string => `/api/v1/namespaces/${namespace}/pods`

/** Holds while this part of the shop has as many ready Pods as it needs. */
export function hasItsPods(history: History, part: string): Timeline {
  return podsReady(history, { namespace: SHOP, owner: `ReplicaSet/${part}-` }, SHOP_REPLICAS)
}

export async function shopRepaired(lab: Lab): Promise<Verdict> {
  const verdict = shopServes(lab)
  return verdict.status === 'pass' ? ((await cutRequest(lab)) ?? verdict) : verdict
}

function shopServes({ history, now }: Lab): Verdict {
  const recently = (fact: Timeline) => {
    const { to } = soFar(fact, { from: 0, to: now() })
    return during(fact.holding, { from: to - STABLE_MS, to }, fact.gaps)
  }
  const works = (part: string) => allHold(hasItsPods(history, part), appUp(history, part))
  const symptom = (part: string) =>
    recently(appUp(history, part)).seen === 'no'
      ? `requests to http://lb/${part} failed`
      : `${part} had fewer than ${SHOP_REPLICAS} ready Pods`
  return judge(recently(allHold(...PARTS.map(works))), {
    yes: () => pass(`All of the shop’s pages respond, and each has ${SHOP_REPLICAS} ready Pods.`),
    no() {
      const broken = PARTS.filter((part) => recently(works(part)).seen === 'no')
      return fail(
        'shop-incomplete',
        `In the last ${STABLE_MS / 1000} s, ${listed(broken.map(symptom))}. Each page must respond and have ${SHOP_REPLICAS} ready Pods.`,
      )
    },
  })
}

/** Finds a Pod that fits only because it requests less memory than it needs. The lab's Pods do not really use theirs. */
async function cutRequest({ history, query, seed }: Lab): Promise<Verdict | undefined> {
  const node = await query.get<NodeMemory>(NODE_PATH)
  if (!node.ok) return unanswered(node)
  const needed = shareOf(node.value, LARGE_SHARE)
  const apps = [...PARTS.map((name) => ({ namespace: SHOP, name })), newcomerOf(seed)]
  const running = apps.flatMap((app) => podsOf(history, app)).filter(({ ready }) => ready)
  for (const namespace of new Set(running.map((pod) => pod.namespace))) {
    const pods = await query.get<PodList>(podsPath(namespace))
    if (!pods.ok) return unanswered(pods)
    const cut = pods.value.items.find(
      ({ metadata, spec }) =>
        running.some(({ name }) => name === metadata.name) && requested(spec) < bytesOf(needed),
    )
    if (cut)
      return fail(
        'request-cut',
        `The shop is up, but the Pod ${namespace}/${cut.metadata.name} requests less than the ${needed} of memory that it needs under load. A real worker would run out of memory. Restore the request, and make room some other way.`,
      )
  }
  return undefined
}

function requested({ containers }: PodList['items'][number]['spec']): number {
  return containers.reduce(
    (sum, { resources }) => sum + bytesOf(resources?.requests?.memory ?? '0'),
    0,
  )
}

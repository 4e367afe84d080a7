/**
 * Keeps the hidden API load in step with the agent. The clients of `api-load` flood the API servers for its Pods,
 * so each way of stopping the Pods must stop the clients, too.
 */
import {
  type Director,
  type FaultSpan,
  type History,
  type SetupContext,
  type Timeline,
  faultSpans,
  listed,
  nodeFrozen,
  nodePower,
  testsOf,
  unplugged,
} from '../../src/grading/index.ts'
import { FOLLOW_EVERY_MS, REQUESTS_PER_POD } from './limits.ts'
import {
  AGENTS,
  type Agent,
  CONTROL_PLANES,
  WORKERS,
  culpritOf,
  faultyTags,
  imageOf,
  userOf,
} from './scene.ts'

/** Topic of the notes whose value `idle` names the agents that do not work on every worker. */
export const AGENTS_NOTE = 'agents'

interface Pod {
  readonly metadata: {
    readonly namespace: string
    readonly name: string
    readonly labels: { readonly app: string }
    readonly deletionTimestamp?: string
  }
  readonly spec: {
    readonly nodeName?: string
    readonly serviceAccountName: string
    readonly containers: readonly { readonly image: string }[]
  }
  readonly status: { readonly phase: string }
}

export const loadServer = (lab: SetupContext, target: string, user: string, amount: number) =>
  lab.fault({ fault: 'api-load', target, amount, user, hidden: true })

/** The agent that the running test has made faulty, or else that of the outage, with the requests of each of its Pods. */
function flooding({ history, seed }: Director): { agent: Agent; perPod: number } {
  const test = testsOf(history).at(-1)
  const values = test?.isOver === false ? test.strikes.at(-1)?.values : undefined
  const agent = AGENTS.find(({ name }) => name === values?.agent) ?? culpritOf(seed)
  return { agent, perPod: Number(values?.perPod ?? REQUESTS_PER_POD) }
}

/** The agent's load on this API server, if it has one now. */
export const loadOn = (history: History, server: string): FaultSpan | undefined =>
  faultSpans(history, 'api-load', 'boot').find(
    ({ node, hidden, to }) => node === server && hidden && to === Infinity,
  )

export async function followAgents(director: Director): Promise<never> {
  const { namespace, name } = culpritOf(director.seed)
  const load = { user: userOf(namespace, name) }
  for (;;) {
    // While the API does not answer, everything stays as it is. After a reset, `sleep` throws and ends the loop.
    await follow(director, load).catch(() => undefined)
    await director.sleep(FOLLOW_EVERY_MS)
  }
}

/** The user of the clients. The learner may give the Pods another ServiceAccount. */
interface Load {
  user: string
}

async function follow(director: Director, load: Load): Promise<void> {
  const all = await director.query.get<{ items: Pod[] }>('/api/v1/pods?labelSelector=app')
  if (!all.ok) return
  const running = all.value.items.filter((pod) => runs(director, pod))
  const idle: string[] = []
  for (const agent of AGENTS) {
    const pods = await workingPods(director, agent, running)
    if (!WORKERS.every((worker) => pods.some(({ spec }) => spec.nodeName === worker)))
      idle.push(agent.name)
    if (agent !== flooding(director).agent) continue
    const images = faultyTags(director.seed, agent).map(imageOf)
    const faulty = pods.filter(({ spec }) =>
      spec.containers.some(({ image }) => images.includes(image)),
    )
    await adjust(director, load, faulty)
  }
  const known = director.history.notes(AGENTS_NOTE).at(-1)?.values.idle ?? ''
  if (known === idle.join(', ')) return
  const text = idle.length > 0 ? `Not working on every worker: ${listed(idle)}` : 'All agents work'
  director.note(AGENTS_NOTE, text, { idle: idle.join(', ') })
}

/** A Pod's status says nothing about a node that has failed, or whose kubelet is stopped. */
function runs({ history, now }: Director, { metadata, spec, status }: Pod): boolean {
  if (status.phase !== 'Running' || metadata.deletionTimestamp || !spec.nodeName) return false
  const holds = ({ holding }: Timeline) => holding.some(({ to }) => to > now())
  const node = spec.nodeName
  const isAway = holds(nodeFrozen(history, node)) || holds(unplugged(history, node))
  const ofPod = `pod/${metadata.namespace}/${metadata.name}/`
  const hasProcess = history
    .processes({ node })
    .some(({ component, exitMs }) => exitMs === null && component.startsWith(ofPod))
  return holds(nodePower(history, node)) && !isAway && hasProcess
}

/** An agent works if its ServiceAccount exists and may list all Pods. Throws if the API does not say. */
async function workingPods(director: Director, agent: Agent, running: Pod[]): Promise<Pod[]> {
  const pods = running.filter(({ metadata }) => metadata.labels.app === agent.name)
  if (!pods[0]) return []
  const [{ namespace }, { serviceAccountName }] = [pods[0].metadata, pods[0].spec]
  const account = await director.query.get(
    `/api/v1/namespaces/${namespace}/serviceaccounts/${serviceAccountName}`,
  )
  if (!account.ok && account.status === 404) return []
  const review = await director.create('/apis/authorization.k8s.io/v1/subjectaccessreviews', {
    spec: {
      user: userOf(namespace, serviceAccountName),
      groups: [
        'system:authenticated',
        'system:serviceaccounts',
        `system:serviceaccounts:${namespace}`,
      ],
      resourceAttributes: { verb: 'list', resource: 'pods' },
    },
  })
  if (!review.ok) throw new Error(review.reason)
  return (review.value as { status: { allowed: boolean } }).status.allowed ? pods : []
}

async function adjust(director: Director, load: Load, faulty: readonly Pod[]): Promise<void> {
  const { history } = director
  const [first] = faulty
  const user = first ? userOf(first.metadata.namespace, first.spec.serviceAccountName) : load.user
  const isSameUser = user === load.user
  load.user = user
  const wanted = Math.min(faulty.length, WORKERS.length) * flooding(director).perPod
  for (const target of CONTROL_PLANES) {
    const amount = loadOn(history, target)?.amount ?? 0
    if (amount === wanted && isSameUser) continue
    if (amount > 0) await director.fault({ fault: 'end-api-load', target, hidden: true })
    // A client that finds no server would pause for up to 30 s.
    if (wanted > 0 && history.api(target, 'readyz').at(-1)?.ok)
      await loadServer(director, target, user, wanted)
  }
}

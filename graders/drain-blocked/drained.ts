/** Checks that a worker was emptied by evictions, and how the drain affected the users. */
import {
  EVICTED,
  type GraderContext,
  type History,
  type Interval,
  type PodLife,
  TOLD_TOGETHER_MS,
  type Timeline,
  type Verdict,
  agreed,
  anyHolds,
  appSuccess,
  unobservable,
  budgetCovers,
  during,
  fail,
  judge,
  listed,
  nodeCordoned,
  notObserved,
  pass,
  podsReady,
  seconds,
  unanswered,
} from '../../src/grading/index.ts'
import { KEPT, REPLICAS } from './budget.ts'
import { WEB, otherBudgets } from './covering.ts'

/** Share of the users' requests that must be answered while Pods are moved. */
const ANSWERED = 0.95
/** How often the lab's recorder sends a request to web, in ms. */
const ASKED_EVERY_MS = 250
const SOURCES = ['nodes', 'pods', 'pdbs', 'workloads']

/** A period in which a worker was cordoned, and the Pods of web that it had when the period began. */
interface Cordon extends Interval {
  readonly node: string
  readonly pods: readonly PodLife[]
  readonly evidence: readonly number[]
}

export async function drained(context: GraderContext): Promise<Verdict> {
  const { history } = context
  const others = await otherBudgets(context)
  if (!others.ok) return unanswered(others)
  const own = history.pdbs({ namespace: WEB.namespace }).filter(({ uid }) => !others.value.has(uid))
  const budget = anyHolds(
    ...[...new Set(own.map(({ name }) => name))].map((name) =>
      budgetCovers(history, { namespace: WEB.namespace, name }),
    ),
  )
  const verdicts = cordons(history).map((cordon) => judgeDrain(context, cordon, budget))
  const decided =
    verdicts.find(({ status }) => status === 'pass') ??
    verdicts.findLast(({ code }) => code !== 'nothing-there') ??
    verdicts.at(-1)
  return decided?.status === 'pass'
    ? decided
    : (unobservable(context, SOURCES) ??
        decided ??
        fail(
          'not-cordoned',
          'No worker has been cordoned or drained. Drain one that runs a web Pod.',
        ))
}

/** All periods in which a worker was cordoned, oldest first. */
function cordons(history: History): Cordon[] {
  return history
    .nodeNames()
    .filter((name) => name.startsWith('w-'))
    .flatMap((node) => {
      const fact = nodeCordoned(history, node)
      return fact.holding.map(({ from, to }): Cordon => {
        const pods = history.pods({ ...WEB, node }).filter(
          ({ scheduledMs, deletingMs, endReason }) =>
            (scheduledMs ?? Infinity) < from &&
            // A drain evicts Pods right after it has cordoned the node. The recorder watches Nodes and Pods separately,
            // so it may record an eviction shortly before the cordon.
            (deletingMs ?? Infinity) > (endReason === EVICTED ? from - TOLD_TOGETHER_MS : from),
        )
        return { node, from, to, pods, evidence: fact.evidence({ from, to: from }) }
      })
    })
    .sort((a, b) => a.from - b.from)
}

/** `budget` holds while a budget covers the Pods of web. */
function judgeDrain(context: GraderContext, cordon: Cordon, budget: Timeline): Verdict {
  const { history, now } = context
  const { node, pods, evidence } = cordon
  const left = pods.filter(({ deletingMs }) => deletingMs === null)
  const began = Math.min(...pods.map(({ deletingMs }) => deletingMs ?? Infinity))
  const whole = podsReady(history, WEB, REPLICAS)
  const emptied = Math.max(cordon.from, ...pods.map(({ deletedMs }) => deletedMs ?? Infinity))
  const again = whole.holding.find(({ to }) => to > emptied)
  const done = again ? Math.max(again.from, emptied) : Infinity
  const until = Math.min(done, now())

  // Replicas are counted only from the first eviction on. If a drain is refused, the node stays cordoned, and the
  // learner may try other numbers of replicas before the next drain.
  const small = smallest(history, { from: Math.min(began, until), to: until })
  if (small < REPLICAS)
    return fail(
      'scaled-down',
      `The web Deployment was scaled down to ${small} while ${node} was cordoned. Drain a node while web has ${REPLICAS} replicas or more.`,
      evidence,
    )
  if (pods.length === 0)
    return fail(
      'nothing-there',
      `${node} was not running a web Pod when it was cordoned. Drain a worker that runs one.`,
      evidence,
    )
  if (left.length > 0)
    return fail(
      'still-there',
      `${node} is cordoned, but ${names(left)} still ${agreed(left.length, 'runs', 'run')} there. Either no eviction was requested, or the API server rejected it.`,
      evidence,
    )
  const deleted = pods.filter(({ endReason }) => endReason !== EVICTED)
  if (deleted.length > 0)
    return fail(
      'not-evicted',
      `${names(deleted)} left ${node} without an eviction, so no budget was checked. Evict the Pods instead of deleting them.`,
      [...evidence, ...deleted.flatMap((pod) => pod.evidence)],
    )
  const window = { from: began, to: until }
  return judge(during(budget.holding, window, budget.gaps), {
    no: () =>
      fail(
        'budget-gone',
        `For part of the ${node} drain, no PodDisruptionBudget covered web. Keep a budget during the drain.`,
        evidence,
      ),
    yes: () =>
      done === Infinity
        ? fail(
            'not-whole-yet',
            `${node} is empty. Wait until ${REPLICAS} web Pods are ready.`,
            evidence,
          )
        : felt(context, cordon, window),
  })
}

/** Judges how the drain affected the remaining Pods and the users. */
function felt(context: GraderContext, { node, pods, evidence }: Cordon, window: Interval): Verdict {
  const { history } = context
  const kept = podsReady(history, WEB, KEPT)
  const lines = [...evidence, ...pods.flatMap((pod) => pod.evidence)]
  return judge(during(kept.holding, window, kept.gaps), {
    no: () =>
      fail(
        'too-few-ready',
        `For part of the ${node} drain, fewer than ${KEPT} web Pods were ready. Evict one Pod at a time.`,
        lines,
      ),
    yes: () => {
      const share = appSuccess(history, 'web', window)
      const answered = leastAnswered(window)
      if (share.atMost < answered)
        return fail(
          'users-felt-it',
          `While ${node} was being drained, only ${percent(share.atMost)} of requests to web succeeded. At least ${percent(answered)} must succeed.`,
          lines,
        )
      if (share.atLeast < answered) return notObserved(window)
      return pass(
        `${names(pods)} ${agreed(pods.length, 'was', 'were')} evicted from ${node}, and web had ${REPLICAS} ready Pods again ${seconds(window.to - window.from)} s later. At least ${KEPT} Pods stayed ready throughout, and ${percent(share.atLeast)} of requests succeeded.`,
        lines,
      )
    },
  })
}

/**
 * The share of requests that must be answered in a period. One request may always fail: a drain takes only a few
 * seconds, so a single late answer of a busy machine can be more than 5 % of the requests. The formula allows 1.5
 * failed requests instead of 1, because the number of requests is only estimated from the length of the period.
 */
function leastAnswered({ from, to }: Interval): number {
  const asked = (to - from) / ASKED_EVERY_MS
  return Math.min(ANSWERED, 1 - 1.5 / asked)
}

/** The lowest number of replicas to which web was set within `window`, but at most REPLICAS. */
function smallest(history: History, window: Interval): number {
  const changes = history.workloads({ namespace: 'default', name: 'web' })
  const wanted = changes
    .filter(({ ms }, i) => ms < window.to && (changes[i + 1]?.ms ?? Infinity) > window.from)
    .map(({ deleted, replicas }) => (deleted ? 0 : replicas))
  return Math.min(REPLICAS, ...wanted)
}

const names = (pods: readonly PodLife[]) => listed(pods.map(({ name }) => name))
/** Formats a share as a percentage. It is rounded down, so that 99.96 % is not shown as 100 %. */
const percent = (share: number) => `${(Math.floor(share * 1000) / 10).toFixed(1)} %`

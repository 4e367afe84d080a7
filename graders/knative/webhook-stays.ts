/** Checks that a webhook Pod was lost, and that the API server could always call another webhook Pod. */
import {
  EVICTED,
  type GraderContext,
  type History,
  type PodLife,
  TOLD_TOGETHER_MS,
  type Timeline,
  type Verdict,
  unobservable,
  during,
  endpointsReady,
  fail,
  judge,
  nodeCordoned,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { minReplicas } from './autoscaled.ts'
import { NAMESPACE } from './elections.ts'

const LEAST = 2
const PROCESS = /^pod\/knative-serving\/(webhook-[^/]+)\/webhook$/
const CONFIGURATIONS = [
  'config.webhook.serving.knative.dev',
  'validation.webhook.serving.knative.dev',
  'webhook.serving.knative.dev',
]
/** How long before a loss the checked period begins, in ms. */
const BEFORE_MS = 100
/** How long after a loss the checked period ends, in ms. By then, the effects of the loss have been seen. */
const AFTER_MS = 10_000
/** An overloaded API server may report a deletion this long after its controllers have acted on it, in ms. */
const LATE_MS = 15_000

/** Judges the task `webhook-stays`. Codes: `fails-open`, `one-webhook`, `scaled-by-hand`, `none-lost`, `fell-empty`. */
export function webhookStays(context: GraderContext): Verdict {
  const { history } = context
  const now = context.now()
  const blind = unobservable(context, [
    'endpoints',
    'processes',
    'pods',
    'nodes',
    'autoscalers',
    'webhooks',
  ])
  if (blind) return blind
  const open = CONFIGURATIONS.find((name) => !failsClosed(context, name))
  if (open) {
    return fail(
      'fails-open',
      `The webhook configuration ${open} is gone, or its failurePolicy is no longer Fail. Run lab reset to restore it.`,
    )
  }
  const two = endpointsReady(history, NAMESPACE, 'webhook', LEAST)
  const one = endpointsReady(history, NAMESPACE, 'webhook', 1)
  const kept = history
    .processes()
    .flatMap((run) => {
      const pod = PROCESS.exec(run.component)?.[1]
      if (pod === undefined) return []
      // A webhook Pod counts as lost when its deletion begins, because it gets no new clients from then on. Its process
      // continues until it has received no request for 45 s.
      const [life] = history.pods({ namespace: NAMESPACE, name: pod })
      if (life && wasDrained(history, life)) return []
      const lostMs = Math.min(life?.deletingMs ?? Infinity, run.exitMs ?? Infinity)
      const evidence = [...run.evidence, ...(life?.evidence ?? [])]
      return [{ pod, evidence, lostMs }]
    })
    .filter(({ lostMs }) => lostMs >= (history.readyMs ?? Infinity) && lostMs < Infinity)
    .flatMap((loss): Loss[] => {
      const before = loss.lostMs - BEFORE_MS
      const both = two.holding.findLast(({ from }) => from < before)
      if (!both || both.to < before - LATE_MS) return []
      return [{ ...loss, fromMs: Math.min(before, both.to) }]
    })
    .filter(({ lostMs }) => (minReplicas(history, 'webhook', lostMs)?.min ?? 0) >= LEAST)
  const losses = kept.map((loss) => judged(context, loss, one))
  const decided = losses.find(({ status }) => status === 'pass') ?? losses.at(-1)
  if (decided) return decided
  const min = minReplicas(history, 'webhook', now)?.min ?? 0
  const twoNow = two.holding.some(({ from, to }) => from <= now && now < to)
  if (min >= LEAST) {
    return twoNow
      ? fail(
          'none-lost',
          'Two webhook Pods are Ready. Delete one of them. An eviction by a drain does not count.',
        )
      : fail(
          'one-webhook',
          `The webhook’s HPA has a minimum of ${min}, but fewer than ${LEAST} Pods are Ready so far. Wait.`,
        )
  }
  return twoNow
    ? fail(
        'scaled-by-hand',
        `Two webhook Pods are Ready, but their HPA minimum is ${min}. Set it to ${LEAST}.`,
      )
    : fail(
        'one-webhook',
        `There is one webhook Pod, and its HPA minimum is ${min}. Set it to ${LEAST}.`,
      )
}

/** The drain of an earlier task often evicts a webhook Pod. That must not pass this task before the learner has begun it. */
function wasDrained(history: History, { node, endReason, deletingMs: ms }: PodLife): boolean {
  if (endReason !== EVICTED || node === null || ms === null) return false
  return nodeCordoned(history, node).holding.some(
    ({ from, to }) => from - TOLD_TOGETHER_MS < ms && ms < to,
  )
}

interface Loss {
  readonly pod: string
  readonly evidence: readonly number[]
  /** When the deletion or the exit of the Pod was recorded, in ms. */
  readonly lostMs: number
  /** The last time before the loss at which there were certainly two webhook Pods, in ms. */
  readonly fromMs: number
}

/** Judges whether the API server could call another webhook Pod during the loss. */
function judged({ now }: GraderContext, loss: Loss, one: Timeline): Verdict {
  const { pod, lostMs, fromMs } = loss
  if (now() < lostMs + AFTER_MS) {
    return fail(
      'none-lost',
      `${pod} was lost ${seconds(now() - lostMs)} s ago. Wait while the lab watches the webhook Service’s endpoints.`,
      loss.evidence,
    )
  }
  const window = { from: fromMs, to: lostMs + AFTER_MS }
  const evidence = [...loss.evidence, ...one.evidence(window)]
  return judge(during(one.holding, window, one.gaps), {
    yes: () =>
      pass(`${pod} was lost, and the webhook Service always had a ready endpoint.`, evidence),
    no: () =>
      fail(
        'fell-empty',
        `When ${pod} was lost, the webhook Service briefly had no ready endpoint. Wait until two Pods are Ready before you take one down.`,
        evidence,
      ),
  })
}

/** Whether the configuration has webhooks, and the API server refuses requests if it cannot call them. */
function failsClosed({ history }: GraderContext, name: string): boolean {
  const last = new Map(
    history
      .webhooks({ name, since: 'boot' })
      .map((change) => [`${change.type} ${change.name}`, change]),
  )
  const present = [...last.values()].filter(({ deleted }) => !deleted)
  return present.length > 0 && present.every(({ failurePolicy }) => failurePolicy === 'Fail')
}

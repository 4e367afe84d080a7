/** Checks that a new version was rolled out to every worker, while the old Pods were replaced one at a time. */
import {
  type GraderContext,
  type History,
  TOLD_TOGETHER_MS,
  type Verdict,
  type WorkloadChange,
  unobservable,
  counted,
  during,
  fail,
  judge,
  pass,
  podsReady,
  seconds,
} from '../../src/grading/index.ts'
import { KEPT, REPLICAS, WORKERS, podsOf, readyAt } from './scene.ts'

const IMAGE = 'halab.dev/web:2'

export function rolledOutApart(context: GraderContext): Verdict {
  const verdict = judgeRollout(context)
  if (verdict.status !== 'fail') return verdict
  return unobservable(context, ['workloads', 'pods']) ?? verdict
}

/** The verdict on the first rollout that succeeded, or else on the last one: learners may undo a rollout and retry. */
function judgeRollout({ history }: GraderContext): Verdict {
  const changes = history.workloads({ namespace: 'default', name: 'web', since: 'boot' })
  const verdicts = beginnings(changes).map((begun) => judgeFrom(history, changes, begun))
  return (
    verdicts.find(({ status }) => status === 'pass') ??
    verdicts.at(-1) ??
    fail('not-begun', `The web Deployment does not run ${IMAGE} yet.`)
  )
}

/**
 * Changes that began a rollout of the new version. A later change counts only if another version had been
 * rolled out completely in between.
 */
function beginnings(changes: readonly WorkloadChange[]): WorkloadChange[] {
  return changes.filter((web, i) => {
    if (web.image !== IMAGE || web.deleted) return false
    const before = changes.slice(0, i)
    const last = before.findLastIndex(({ image }) => image === IMAGE)
    return last === -1 || before.slice(last + 1).some(isDone)
  })
}

function judgeFrom(
  history: History,
  changes: readonly WorkloadChange[],
  begun: WorkloadChange,
): Verdict {
  const evidence = [...begun.evidence]
  if (begun.uid !== changes[0]?.uid)
    return fail(
      'recreated',
      'The web Deployment was deleted and recreated. Reset the lab, and update the original Deployment.',
      evidence,
    )
  const since = changes.filter(({ ms }) => ms >= begun.ms)
  const dones = since.filter((web) => web.image === IMAGE && isDone(web))
  // When the rollout is complete, several Pods may still share a worker. The learner may move them apart later, so a
  // later state with a Pod on each worker is preferred.
  const done = dones.find((web) => workersAt(history, web) >= WORKERS.length) ?? dones[0]
  const until = done?.ms ?? Infinity
  const small = since.find(({ ms, replicas }) => ms <= until && replicas < REPLICAS)
  if (small)
    return fail(
      'scaled-down',
      `The web Deployment was scaled to ${counted(small.replicas, 'replica')} while ${IMAGE} was being rolled out. It must keep ${REPLICAS} throughout.`,
      [...evidence, ...small.evidence],
    )
  const kept = podsReady(history, podsOf('web'), KEPT)
  const window = { from: begun.ms, to: Math.min(until, history.lastMs) }
  return judge(during(kept.holding, window, kept.gaps), {
    no: () =>
      fail(
        'too-few-ready',
        `For a while during the rollout of ${IMAGE}, fewer than ${KEPT} web Pods were ready.`,
        evidence,
      ),
    yes: () => (done ? apart(history, begun, done) : stuck(since)),
  })
}

const isDone = (web: WorkloadChange) =>
  !web.deleted &&
  web.observed >= web.generation &&
  [web.updated, web.available, web.pods].every((count) => count === web.replicas)

function stuck(since: readonly WorkloadChange[]): Verdict {
  const last = since.at(-1)
  if (last && last.image !== IMAGE)
    return fail(
      'undone',
      `web was changed to ${last.image ?? 'something else'} before ${IMAGE} was fully rolled out. Roll out ${IMAGE} again.`,
      last.evidence,
    )
  return fail(
    'stuck',
    `${last?.updated ?? 0} of ${REPLICAS} web Pods run ${IMAGE}, and ${last?.available ?? 0} of ${last?.pods ?? 0} are available. All Pods must run ${IMAGE} and be available.`,
    last?.evidence,
  )
}

/** Number of workers on which Pods of web were ready when the Deployment changed. */
function workersAt(history: History, { ms }: WorkloadChange): number {
  const nodes = readyAt(history, 'web', ms, TOLD_TOGETHER_MS).map(({ node }) => node)
  return WORKERS.filter((worker) => nodes.includes(worker)).length
}

function apart(history: History, begun: WorkloadChange, done: WorkloadChange): Verdict {
  const workers = workersAt(history, done)
  const evidence = [...begun.evidence, ...done.evidence]
  return workers < WORKERS.length
    ? fail(
        'together',
        `${IMAGE} is rolled out, but its ${done.pods} Pods run on only ${counted(workers, 'worker')}. Each of the ${WORKERS.length} workers must run one.`,
        evidence,
      )
    : pass(
        `${IMAGE} was rolled out in ${seconds(done.ms - begun.ms)} s, with a Pod on each worker, and at least ${KEPT} Pods stayed ready throughout.`,
        evidence,
      )
}

/** Compares the downtime of writes and of the application with their budgets. */
import { BALANCERS, CONTROL_PLANES, WORKERS, budgetsOf } from '../../labs/game-day/rules.ts'
import {
  type GraderContext,
  type History,
  type Timeline,
  type Verdict,
  appUp,
  clip,
  complement,
  doesNotHold,
  downtime,
  fail,
  intersection,
  notObserved,
  overlaps,
  quorumIntervals,
  seconds,
  soFar,
  totalLength,
  writesUp,
} from '../../src/grading/index.ts'
import { type Game, lastGame, notStarted, playing, won } from './last-game.ts'
import { type Cost, costliest } from './outages.ts'

interface Budget {
  readonly up: Timeline
  readonly limitMs: number
  /** The beginning of a sentence that a number of seconds completes. */
  readonly failed: string
  /** The reason code if the budget is overspent. */
  readonly codeOf: (worst: Cost) => string
}

export function writesWithinBudget(context: GraderContext): Verdict {
  const game = lastGame(context)
  if (!game) return notStarted(context)
  const { history } = context
  return withinBudget(context, game, {
    up: writesUp(history),
    limitMs: budgetsOf(game.minutes).writes,
    failed: 'Writes failed for',
    codeOf(worst) {
      if (lackedQuorum(history, worst)) return 'quorum-lost'
      if (hit(worst, BALANCERS)) return 'balancer-lost'
      return hit(worst, CONTROL_PLANES) ? 'control-plane-lost' : 'over-budget'
    },
  })
}

export function applicationWithinBudget(context: GraderContext): Verdict {
  const game = lastGame(context)
  if (!game) return notStarted(context)
  const verdict = withinBudget(context, game, {
    up: appUp(context.history, 'web'),
    limitMs: budgetsOf(game.minutes).app,
    failed: 'The application was down for',
    codeOf(worst) {
      if (hit(worst, BALANCERS)) return 'balancer-lost'
      return hit(worst, WORKERS) ? 'worker-lost' : 'over-budget'
    },
  })
  return verdict.status === 'pass' ? (answeredByOthers(context.history, game) ?? verdict) : verdict
}

/** Fails as soon as the budget is overspent, and passes when the game is over. */
function withinBudget(context: GraderContext, game: Game, budget: Budget): Verdict {
  const { history } = context
  const { up, limitMs, failed } = budget
  const window = soFar(up, game.window)
  // Nothing can fail while the lab is paused, so a pause is neither downtime nor unknown.
  const pauses = history.pauses()
  const lost = downtime([...up.holding, ...pauses], window, up.gaps)
  const worst = costliest(history, game, clip(doesNotHold(up).holding, window))
  const spent = `${failed} ${seconds(lost.atLeast)} s, and the budget is ${limitMs / 1000} s.`
  const evidence = [
    ...(worst.cause?.evidence ?? game.start.evidence),
    ...worst.outages.flatMap((each) => up.evidence(each)),
  ]
  if (lost.atLeast > limitMs) {
    const next = 'Find the weak point on the timeline and fix it before the next game.'
    return fail(budget.codeOf(worst), `${spent}${costWords(worst)} ${next}`, evidence)
  }
  if (!game.end) return playing(context, game, spent)
  const [unseen] = complement([...pauses], window).flatMap((each) => clip(up.gaps, each))
  if (unseen && lost.atMost > limitMs) return notObserved(unseen)
  return won(context, game, spent + costWords(worst), evidence)
}

function costWords({ cause, outages }: Cost): string {
  return cause
    ? ` The fault "${cause.words}" cost the most: ${seconds(totalLength(outages))} s.`
    : ''
}

function hit({ cause }: Cost, nodes: readonly string[]): boolean {
  return cause !== undefined && nodes.includes(cause.node)
}

/** Whether etcd had no quorum for most of these outages. A short election at their beginning does not explain them. */
function lackedQuorum(history: History, { outages }: Cost): boolean {
  const without = doesNotHold(quorumIntervals(history, CONTROL_PLANES)).holding
  return totalLength(intersection([outages, without])) > totalLength(outages) / 2
}

/** Fails if answers did not come from a Pod of the course's web server, but for example from the balancer itself. */
function answeredByOthers(history: History, { window }: Game): Verdict | null {
  const others = history.app('web').filter((sample) => {
    const byPods = Object.values(sample.servers).reduce((sum, count) => sum + count, 0)
    return (
      sample.ok && sample.from >= window.from && overlaps(sample, window) && byPods < sample.count
    )
  })
  if (others.length === 0) return null
  return fail(
    'answered-by-others',
    'Some responses did not come from an application Pod. Send all traffic to the Pods and start a new game.',
    others.flatMap(({ evidence }) => evidence),
  )
}

import {
  type GraderContext,
  type Verdict,
  unobservable,
  defineGrader,
  fail,
  judgeAnswer,
  numberOf,
  pass,
} from '../src/grading/index.ts'
import { controllerEnded } from './knative/controller-ended.ts'
import { NAMESPACE, endedControllers, freedEarly, linesOf, tookMs } from './knative/elections.ts'
import { serviceInTheGap } from './knative/service-in-the-gap.ts'
import { tuned } from './knative/tuned.ts'

/** Knative's default lease duration, and the duration that the lab asks for, in seconds. */
const SHIPPED_SECONDS = 60
const TUNED_SECONDS = 15
/** How far an answer may be from the measured difference, in seconds. Learners read the times off a timeline. */
const TOLERANCE_SECONDS = 2

export const grader = defineGrader({
  lab: 'knative-failover',
  tasks: {
    'two-controllers': twoControllers,
    'clean-end': {
      mode: 'sequence',
      check: (context) => controllerEnded(context, { how: 'release' }),
    },
    'crash-as-shipped': {
      mode: 'sequence',
      check: (context) => controllerEnded(context, { how: 'kill', leaseSeconds: SHIPPED_SECONDS }),
    },
    tuned: (context) =>
      tuned(context, { 'lease-duration': 15, 'renew-deadline': 10, 'retry-period': 2 }),
    'crash-tuned': {
      mode: 'sequence',
      check: (context) => controllerEnded(context, { how: 'kill', leaseSeconds: TUNED_SECONDS }),
    },
    'work-resumes': { mode: 'sequence', check: serviceInTheGap },
    'saved-seconds': savedSeconds,
  },
})

/**
 * Checks that two replicas are requested and Ready. Two Ready Pods alone are not enough, because an update of a single
 * replica also leads to two Ready Pods for a moment.
 */
function twoControllers(context: GraderContext): Verdict {
  const { history } = context
  const two = history
    .workloads({ namespace: NAMESPACE, name: 'controller' })
    .find(({ replicas, ready }) => replicas >= 2 && ready >= 2)
  if (two) return pass('Two controllers were Ready at the same time.', two.evidence)
  return (
    unobservable(context, ['workloads']) ??
    fail(
      'one-controller',
      'The controller Deployment never had more than one Ready Pod. Add a second Pod as a standby.',
    )
  )
}

/**
 * Checks how many seconds the short timers save. Each failover with the default timers is compared with each failover
 * with the short timers. Only failovers that were complete before the answer count.
 */
function savedSeconds(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'saved-seconds', numberOf('seconds'), ({ said, ms }) => {
    const crashes = endedControllers(context.history).filter(
      (each) =>
        each.how === 'kill' &&
        each.standbys.length > 0 &&
        freedEarly(each).length === 0 &&
        each.ms + tookMs(each) <= ms,
    )
    const of = (leaseSeconds: number) =>
      crashes.filter(({ lost }) =>
        lost.every(({ holding }) => holding.durationSeconds === leaseSeconds),
      )
    const [shipped, short] = [of(SHIPPED_SECONDS), of(TUNED_SECONDS)]
    if (shipped.length === 0 || short.length === 0) {
      const missing = shipped.length === 0 ? SHIPPED_SECONDS : TUNED_SECONDS
      return fail(
        'not-measured-yet',
        `You answered before you had measured the failover after a crash with ${missing} s Leases. Wait for that failover to complete, then answer again.`,
      )
    }
    for (const before of shipped) {
      for (const after of short) {
        const saved = (tookMs(before) - tookMs(after)) / 1000
        if (Math.abs(saved - said) <= TOLERANCE_SECONDS) {
          return pass(
            `The failover took ${(tookMs(before) / 1000).toFixed(1)} s with the default timers and ${(tookMs(after) / 1000).toFixed(1)} s with timers of 15, 10 and 2 s, so it was ${saved.toFixed(1)} s faster.`,
            [...linesOf(before.taken), ...linesOf(after.taken)],
          )
        }
      }
    }
    return fail(
      'not-the-difference',
      `Your answer is more than ${TOLERANCE_SECONDS} s off the difference measured in this lab.`,
    )
  })
}

import { outcomeOf, recordedRequests } from '../labs/shared/knative-shop/requests.ts'
import { ACTIVATORS, REPORT_PODS } from '../labs/shared/knative-shop/scene.ts'
import {
  type GraderContext,
  type Verdict,
  defineGrader,
  fail,
  pass,
  requireObserved,
} from '../src/grading/index.ts'
import { drained } from './knative-requests/drained.ts'
import { fromZero } from './knative-requests/from-zero.ts'
import { activatorExits, wasHeld } from './knative-requests/held.ts'

/** The recorder may see the exit of a process this much later than the gateway sees the broken connection, in ms. */
const EXIT_SEEN_MS = 3000
/** On a busy machine, the Pod that a request has caused may be seen this long after the request has failed, in ms. */
const POD_SEEN_MS = 15_000

export const grader = defineGrader({
  lab: 'knative-requests',
  tasks: {
    'from-zero': requireObserved(['pods'], fromZero),
    'held-lost': requireObserved(['pods', 'processes'], heldLost),
    drained: requireObserved(['pods', 'nodes', 'app/shop'], drained),
  },
})

function heldLost({ history }: GraderContext): Verdict {
  const exits = activatorExits(history)
  const deletions = history.pods(ACTIVATORS).flatMap(({ deletingMs }) => deletingMs ?? [])
  const held = recordedRequests(history).filter((request) => wasHeld(history, request))
  for (const request of held.filter(({ status }) => status >= 500)) {
    const { from, to } = request
    const exit = exits.find(({ ms }) => from < ms && ms < to + EXIT_SEEN_MS)
    // A starting Pod shows that the request had reached an activator.
    const isStarting = history
      .pods(REPORT_PODS)
      .some(
        ({ firstSeenMs, deletingMs }) =>
          firstSeenMs < to + POD_SEEN_MS && (deletingMs ?? Infinity) > from,
      )
    if (exit && isStarting)
      return pass(
        `The activator exited while holding the request, which got ${outcomeOf(request)}.`,
        [...exit.evidence, ...request.evidence],
      )
  }
  const ends = [...deletions, ...exits.map(({ ms }) => ms)]
  const survivor = held.findLast(
    ({ from, to, status }) => status === 200 && ends.some((ms) => from < ms && ms < to),
  )
  if (survivor)
    return fail(
      'request-survived',
      `An activator was stopped, but the request got ${outcomeOf(survivor)}. Kill the activator that holds the request.`,
      survivor.evidence,
    )
  return fail(
    'none-lost',
    'No activator has exited while holding a request. Send a request to report while it has no Pod, and kill the activator before the response arrives.',
  )
}

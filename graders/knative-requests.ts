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
import { startedFor, wasHeld } from './knative-requests/held.ts'

const ACTIVATOR_PROCESS = /^pod\/knative-serving\/activator-[^/]+\/activator$/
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

function fromZero({ history }: GraderContext): Verdict {
  const requests = recordedRequests(history)
  const served = requests.flatMap((request) => {
    const pod = startedFor(history, request)
    return pod ? [{ request, pod }] : []
  })
  const done = served.find(({ pod }) => pod.deletingMs !== null)
  if (done)
    return pass(
      `The request was held while ${done.pod.name} started, and got ${outcomeOf(done.request)}. The Pod was then scaled down.`,
      [...done.request.evidence, ...done.pod.evidence],
    )
  const [running] = served
  if (running)
    return fail(
      'still-running',
      `${running.pod.name} responded and is still running. Wait for Knative to stop it, and send no more requests.`,
      running.pod.evidence,
    )
  const last = requests.at(-1)
  if (!last) return fail('no-request', 'No request for report has completed yet. Send one.')
  return fail(
    'not-from-zero',
    `Your last request got ${outcomeOf(last)}, but not from a Pod that started for it. Wait until report has no Pod, then send a request and wait for the response.`,
    last.evidence,
  )
}

function heldLost({ history }: GraderContext): Verdict {
  const exits = history
    .processes()
    .flatMap(({ component, exitMs: ms, evidence }) =>
      ACTIVATOR_PROCESS.test(component) && ms !== null ? [{ ms, evidence }] : [],
    )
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

/** Checks that a request started a Pod of `report`, and that `report` later scaled back to zero. */
import { outcomeOf, recordedRequests } from '../../labs/shared/knative-shop/requests.ts'
import { REPORT_PODS } from '../../labs/shared/knative-shop/scene.ts'
import {
  type GraderContext,
  type Verdict,
  complement,
  fail,
  holdsFor,
  judge,
  pass,
} from '../../src/grading/index.ts'
import { startedFor } from './held.ts'

/** A ReplicaSet replaces a deleted Pod within this time, so a longer time without a Pod shows a scale-down, in ms. */
const REPLACED_MS = 3000

export function fromZero({ history, now }: GraderContext): Verdict {
  const requests = recordedRequests(history)
  const [served] = requests.flatMap((request) => {
    const pod = startedFor(history, request)
    return pod ? [{ request, pod }] : []
  })
  if (!served) {
    const last = requests.at(-1)
    if (!last) return fail('no-request', 'No request for report has completed yet. Send one.')
    return fail(
      'not-from-zero',
      `Your last request got ${outcomeOf(last)}, but not from a Pod that started for it. Wait until report has no Pod, then send a request and wait for the response.`,
      last.evidence,
    )
  }

  const { request, pod } = served
  const lives = history.pods(REPORT_PODS).map((each) => ({
    ...each,
    from: each.firstSeenMs,
    to: each.deletingMs ?? each.deletedMs ?? Infinity,
  }))
  const since = { from: request.to, to: now() }
  return judge(holdsFor(complement(lives, since), REPLACED_MS, since, history.gaps('pods')), {
    yes: () =>
      pass(
        `The request was held while ${pod.name} started, and got ${outcomeOf(request)}. Afterwards, report scaled back to zero.`,
        [...request.evidence, ...pod.evidence],
      ),
    no() {
      const running = lives.find(({ to }) => to === Infinity)
      if (!running)
        return fail(
          'still-running',
          'The last report Pod is terminating. Wait a few seconds to see that it is not replaced.',
        )
      return running.uid === pod.uid
        ? fail(
            'still-running',
            `${pod.name} responded and is still running. Wait for Knative to stop it, and send no more requests.`,
            pod.evidence,
          )
        : fail(
            'replaced',
            `${pod.name} responded, but report now runs ${running.name}, so it has not scaled to zero. Send no more requests, and let Knative stop the Pod.`,
            running.evidence,
          )
    },
  })
}

/** Checks that the API kept working from the start of the lab until the renewal was finished. */
import { CONTROL_PLANES } from '../../labs/certificates-expire/set-up.ts'
import {
  type GraderContext,
  type Interval,
  type Verdict,
  atLeastHold,
  clip,
  componentDown,
  fail,
  pass,
  seconds,
  unobservable,
  writeOutage,
} from '../../src/grading/index.ts'
import { finishedAt } from './in-use.ts'
import { WRITES_STOPPED_MS } from './limits.ts'

/** How many processes of a component must be down together to stop the API, however briefly. */
const TOO_MANY = [
  { component: 'etcd', down: 2, words: 'Two etcd members' },
  { component: 'kube-apiserver', down: 3, words: 'All API servers' },
] as const

export function writesWentOn(context: GraderContext): Verdict {
  const finished = finishedAt(context)
  const window = { from: context.history.readyMs ?? 0, to: finished ?? context.now() }
  const together = downTogether(context, window)
  if (together) return together
  const outage = writeOutage(context, window)
  if (outage.longestMs > WRITES_STOPPED_MS) {
    return fail(
      'writes-stopped',
      `No write succeeded for ${seconds(outage.longestMs)} s, and the limit is ${seconds(WRITES_STOPPED_MS)} s. Reset the lab and restart one node at a time.`,
    )
  }
  if (finished === null || outage.knownUntil < finished) {
    return (
      unobservable(context, ['processes', 'api/lb/write']) ??
      fail('not-done-yet', 'Writes have continued so far, but the renewal is not finished yet.')
    )
  }
  const longest = seconds(Math.max(outage.longestMs, 100))
  return pass(`The renewal is finished, and writes never paused for longer than ${longest} s.`)
}

function downTogether({ history }: GraderContext, window: Interval): Verdict | null {
  for (const { component, down, words } of TOO_MANY) {
    const each = CONTROL_PLANES.map((node) => componentDown(history, node, component))
    const fact = atLeastHold(down, each)
    const [first] = clip(fact.holding, window)
    if (!first) continue
    return fail(
      'restarted-together',
      `${words} were down at the same time, so the API was unavailable. Reset the lab and restart one node at a time.`,
      fact.evidence(first),
    )
  }
  return null
}

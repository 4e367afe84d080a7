/** Checks that the shop failed because its proxies missed a new address, and that destination ended this outage. */
import {
  type AppSample,
  type GraderContext,
  type History,
  type Interval,
  type PodLife,
  type Verdict,
  fail,
  pass,
  seconds,
  STABLE_MS,
} from '../../src/grading/index.ts'
import {
  answeredUntil,
  covers,
  failureOf,
  isReadyAt,
  outagesOf,
  outsideMesh,
  requestsIn,
  servingAt,
  shopPods,
  unlessServed,
} from './mesh.ts'

interface StaleAddress {
  readonly failed: AppSample
  /** The Pod of stock that was ready, but got no request. */
  readonly unknown: PodLife
}

export function destinationDown({ history }: GraderContext): Verdict {
  const stale = staleAddress(history)
  if (stale) {
    const { failed, unknown } = stale
    return pass(
      `While destination was down, a request got ${failureOf(failed)}, although the new Pod ${unknown.name} was ready.`,
      [...unknown.evidence, ...failed.evidence],
    )
  }
  const outage = outagesOf(history, 'destination').at(-1)
  if (!outage) {
    return fail(
      'never-down',
      'destination has had a ready Pod the whole time. Stop it, and keep it down.',
    )
  }
  const fresh = newStock(history, outage).at(-1)
  return fresh
    ? fail(
        'no-failure',
        `${fresh.name} became ready while destination was down, but no request failed in that time. Keep destination down until the old stock Pod has exited.`,
        fresh.evidence,
      )
    : fail(
        'not-replaced',
        'No new stock Pod became ready while destination was down. Replace the stock Pod while identity is running and destination is not.',
      )
}

export function recovered({ history, now }: GraderContext): Verdict {
  const stale = staleAddress(history)
  if (!stale) {
    return fail(
      'no-outage',
      'No destination outage has taken the shop down yet. Stop destination, and replace the stock Pod.',
    )
  }
  const until = answeredUntil(history)
  const recent = { from: until - STABLE_MS, to: until }
  const bare = outsideMesh(history, recent)
  if (bare) return bare
  if (servingAt(history, 'destination', now()).length === 0)
    return fail('still-down', 'destination has no ready Pod. Start it again.')
  const requests = requestsIn(history, { from: stale.failed.from, to: until })
  const last = requests.findLast(({ ok }) => !ok) ?? stale.failed
  if (last.to >= recent.from) {
    return fail(
      'still-failing',
      `destination is ready, but a request got ${failureOf(last)} in the last ${STABLE_MS / 1000} s. Wait for the proxies to reconnect to destination.`,
      last.evidence,
    )
  }
  return (
    unlessServed(history, recent, 'just now') ??
    pass(
      `The shop is responding again, and its Pods have their proxies. The last request failed ${seconds(last.to - stale.failed.from)} s after the first one.`,
      [...stale.failed.evidence, ...last.evidence],
    )
  )
}

/** The first request that failed during an outage of destination, although a Pod of stock from that outage was ready. */
function staleAddress(history: History): StaleAddress | undefined {
  return outagesOf(history, 'destination').flatMap((outage) =>
    newStock(history, outage).flatMap((unknown) => {
      const failed = requestsIn(history, outage).find(({ ok, to }) => !ok && isReadyAt(unknown, to))
      return failed ? [{ failed, unknown }] : []
    }),
  )[0]
}

function newStock(history: History, outage: Interval): PodLife[] {
  return shopPods(history, 'stock').filter(
    ({ firstReadyMs }) => firstReadyMs !== null && covers(outage, firstReadyMs),
  )
}

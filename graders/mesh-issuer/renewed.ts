/** Checks that every proxy has a certificate from a new issuer, and that no request failed on the way there. */
import { LOOK_EVERY_MS } from '../../labs/mesh-issuer/limits.ts'
import { ISSUER, PROXIES } from '../../labs/mesh-issuer/watch.ts'
import {
  type GraderContext,
  type History,
  type Interval,
  type Verdict,
  appUp,
  during,
  fail,
  judge,
  pass,
  soFar,
} from '../../src/grading/index.ts'
import { notRenewed } from './mesh.ts'

export function renewed(context: GraderContext): Verdict {
  const unfinished = notRenewed(context)
  if (unfinished) return unfinished
  const window = lastRenewal(context.history)
  const shop = appUp(context.history, 'shop')
  if (soFar(shop, window).to < window.to)
    return fail('still-counting', 'The lab is counting the last requests. Wait a few seconds.')
  return judge(during(shop.holding, window, shop.gaps), {
    yes: () =>
      pass(
        'Every proxy has a certificate from the new issuer, and no request to the shop has failed.',
        shop.evidence(window),
      ),
    no: () =>
      fail(
        'requests-failed',
        'Every proxy has a certificate from the new issuer, but requests to the shop failed during the renewal. Renew the issuer again.',
        shop.evidence(window),
      ),
  })
}

/**
 * From the first change of the Secret until all proxies had followed. Attempts that did not reach all proxies belong to
 * the same renewal.
 */
function lastRenewal(history: History): Interval {
  let window = { from: 0, to: Infinity }
  for (const { topic, ms, values } of history.notes()) {
    const isOpen = window.to === Infinity
    // The director may have noticed the change one look later.
    if (topic === ISSUER && !isOpen) window = { from: ms - LOOK_EVERY_MS, to: Infinity }
    if (topic === PROXIES && isOpen && !values.waiting) window = { ...window, to: ms }
  }
  return { ...window, from: Math.max(window.from, history.app('shop')[0]?.from ?? 0) }
}

/** Checks the outage after the certificates have expired, and its repair. */
import { PROXIES } from '../../labs/mesh-issuer/watch.ts'
import {
  type GraderContext,
  type Verdict,
  appUp,
  fail,
  holdsFor,
  judge,
  pass,
  soFar,
  STABLE_MS,
} from '../../src/grading/index.ts'
import { notRenewed } from './mesh.ts'

const NOT_EXPIRED = 'No certificate has expired yet. Run lab start, and wait for a minute.'

export function outage({ history }: GraderContext): Verdict {
  const notes = history.notes(PROXIES)
  const first = notes[notes.findLastIndex(({ values }) => !values.expired) + 1]
  if (!first) return fail('not-expired', NOT_EXPIRED)
  const stuck = history
    .pods({ namespace: 'shop' })
    .find(({ firstReadyMs, deletedMs }) => firstReadyMs === null && deletedMs === null)
  const last = history.app('shop').at(-1)
  if (stuck && last && !last.ok) {
    return pass(
      `Requests to the shop fail, and ${stuck.name} cannot start without a certificate.`,
      [...first.evidence, ...last.evidence],
    )
  }
  return fail(
    'still-serving',
    'The certificates have expired, but the shop is not waiting for a new Pod. Delete the stock Pod.',
    first.evidence,
  )
}

export function recovered(context: GraderContext): Verdict {
  const { history, now } = context
  const notes = history.notes(PROXIES)
  const expired = notes.findLast(({ values }) => values.expired)
  if (!expired) return fail('not-expired', NOT_EXPIRED)
  const unfinished = notRenewed(context)
  if (unfinished) return unfinished
  const shop = appUp(history, 'shop')
  const window = soFar(shop, { from: (notes.at(-1) ?? expired).ms, to: now() })
  return judge(holdsFor(shop.holding, STABLE_MS, window, shop.gaps), {
    yes: (served) =>
      pass(
        'Every proxy has a valid certificate, and the shop is responding again.',
        shop.evidence(served),
      ),
    no: () =>
      fail(
        'not-serving',
        `Every proxy has a valid certificate. Wait until the shop has been healthy for ${STABLE_MS / 1000} s.`,
      ),
  })
}

/** What the graders of both labs with balancers ask about the servers behind the endpoint, and about its writes. */
import {
  type GraderContext,
  type History,
  type Interval,
  type RotationChange,
  type Verdict,
  fail,
  isAtMost,
  longestGap,
} from '../../src/grading/index.ts'

/**
 * The rotation is judged only after it has stayed unchanged for this long, in ms. When the lab becomes ready, the
 * recorder may not have seen yet that the lab's setup has removed servers from the rotation.
 */
const SETTLED_MS = 2_000

export function serversOf({ topology }: GraderContext): string[] {
  return Array.from({ length: topology.controlPlanes }, (_, i) => `cp-${i + 1}`)
}

/** A `fail` if a full rotation is too new to be judged. Clients that come and go do not change the rotation. */
export function whileSettling(context: GraderContext, balancer: string): Verdict | null {
  const lines = context.history.rotation(balancer, 'boot')
  const isChange = ({ up, check }: RotationChange, i: number, all: RotationChange[]) =>
    up !== all[i - 1]?.up || check !== all[i - 1]?.check
  const changed = serversOf(context).map(
    (name) => lines.filter(({ server }) => server === name).findLast(isChange)?.ms ?? 0,
  )
  if (context.now() - Math.max(context.history.readyMs ?? 0, ...changed) >= SETTLED_MS) return null
  const message = `All servers are in rotation. They must stay that way for ${SETTLED_MS / 1000} s.`
  return fail('settling', message)
}

interface EndpointOutage {
  /** Whether the outage was no longer than allowed. */
  readonly isShort: ReturnType<typeof isAtMost>
  readonly atLeastMs: number
  readonly evidence: readonly number[]
}

/** The longest time in `window` in which no write through the endpoint succeeded. */
export function outageIn(history: History, window: Interval, allowedMs: number): EndpointOutage {
  const writes = history.api('lb', 'write')
  const gaps = history.gaps('api')
  const succeeded = writes.filter(({ ok }) => ok)
  const longest = longestGap(succeeded, window, gaps)
  return {
    isShort: isAtMost(longest, allowedMs, gaps[0] ?? window),
    atLeastMs: longest.atLeast,
    evidence: writes.filter(({ to }) => to >= window.from).flatMap(({ evidence }) => evidence),
  }
}

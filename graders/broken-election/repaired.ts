/**
 * Checks that both leader elections are repaired. Each control-plane node must run a candidate that keeps running and
 * takes part in the election. One candidate must hold the lease, and must not lose it when etcd has no leader for a
 * short time. The standbys' timers must allow that, too.
 */
import {
  type GraderContext,
  type Run,
  type Verdict,
  unobservable,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { takesPart } from './takes-part.ts'
import { proofOf, recentLossMs } from './proof.ts'
import { ELECTED, type Elected, type Settled } from './settled.ts'
import { whyHasty } from './timers.ts'

const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const

/** How long the candidates and the lease holder must stay the same, in ms. This is longer than a lease lasts. */
const STABLE_MS = 20_000
/**
 * A lease counts as renewed if its last recorded renewal is at most this old, in ms. The leader renews it every 2 s,
 * and renewals are recorded at most once a second.
 */
const RENEWED_WITHIN_MS = 6_000
/**
 * How recent a crash must be, in ms, for a candidate to count as crash-looping. This must be longer than the kubelet's
 * pause before a restart, which is 10 s after the second crash.
 */
const RECENT_CRASH_MS = 40_000

export async function repaired(context: GraderContext): Promise<Verdict> {
  const blind = unobservable(context, ['leases', 'processes'])
  if (blind) return blind
  const settled: Settled[] = []
  for (const component of ELECTED) {
    const found = await electionOf(context, component)
    if ('status' in found) return found
    settled.push(found)
  }
  const proof = proofOf(context, settled)
  if (proof.status !== 'pass') return proof
  const candidates = settled.flatMap(({ runs }) => runs)
  const hasty = (await Promise.all(candidates.map((run) => whyHasty(context, run)))).find(Boolean)
  if (hasty) return hasty
  const holders = settled.map(({ component, holding }) => `${component} on ${holding.node}`)
  return pass(
    `Each component has three candidates and one leader: ${holders.join(', ')}. ${proof.message}`,
    [...settled.flatMap(({ holding }) => holding.evidence), ...proof.evidence].sort(
      (a, b) => a - b,
    ),
  )
}

async function electionOf(context: GraderContext, component: Elected): Promise<Settled | Verdict> {
  const { history } = context
  const now = context.now()
  const all = history.processes({ component })
  const runs = all.filter(({ exitMs }) => exitMs === null)
  const missing = CONTROL_PLANES.filter((name) => !runs.some(({ node }) => node === name))
  if (missing.length > 0) return absent(component, missing, all, now)

  const youngest = Math.max(...runs.map(({ startMs }) => startMs ?? 0))
  const crashed = all.findLast(
    (run) => hasCrashed(run) && (run.exitMs ?? 0) > now - RECENT_CRASH_MS,
  )
  if (now - youngest < STABLE_MS) {
    return crashed ? crashLooping(component, crashed) : young(component, now - youngest)
  }
  for (const run of runs) {
    const verdict = await takesPart(context, run)
    if (verdict.status !== 'pass') return verdict
  }
  const holding = history.leases(component).at(-1)
  const renews =
    holding?.untilMs === null &&
    (recentLossMs(context) ?? now) - holding.lastRenewedMs < RENEWED_WITHIN_MS &&
    runs.some(({ node }) => node === holding.node)
  if (!renews) {
    return fail(
      'nobody-leads',
      `Three ${component} candidates are running, but none is renewing the lease. Read their logs.`,
      holding?.evidence,
    )
  }
  const held = now - holding.acquiredMs
  return held < STABLE_MS ? young(component, held) : { component, runs, holding }
}

function absent(
  component: Elected,
  missing: readonly string[],
  all: readonly Run[],
  now: number,
): Verdict {
  const last = all.findLast(({ node }) => missing.includes(node))
  const recent = last && hasCrashed(last) && now - (last.exitMs ?? 0) < 6 * 60_000
  if (last && recent) return crashLooping(component, last)
  return fail(
    'candidate-missing',
    `${component} is not running on ${missing.join(' and ')}. Every control plane node must run a candidate.`,
    last?.evidence,
  )
}

/** Whether the process exited by itself, with an error. */
function hasCrashed({ exitMs, signal, by, code }: Run): boolean {
  return exitMs !== null && signal === null && by === null && code !== 0
}

function crashLooping(component: Elected, { node, code, evidence }: Run): Verdict {
  return fail(
    'crash-looping',
    `${component} on ${node} recently crashed with exit status ${code}. Find out why: the candidates must keep running.`,
    evidence,
  )
}

function young(component: Elected, ms: number): Verdict {
  return fail(
    'not-stable-yet',
    `The ${component} election has been stable for ${seconds(ms)} s. Wait until ${STABLE_MS / 1000} s have passed.`,
  )
}

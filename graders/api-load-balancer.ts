import {
  type ApiStretch,
  type GraderContext,
  type RotationChange,
  type Verdict,
  unobservable,
  defineGrader,
  fail,
  judge,
  pass,
  seconds,
  unanswered,
} from '../src/grading/index.ts'
import { haproxyConfig } from './haproxy/config.ts'
import { serversOf, whileSettling, outageIn } from './haproxy/endpoint.ts'

const BALANCER = 'lb-1'
/** How long writes through the balancer may fail, in ms. */
const WRITES_MAY_FAIL_MS = 3_000
/**
 * How soon the balancer must remove a lost server from rotation, in ms. A frozen server is marked as down only after
 * two health checks have timed out (2 s each in this lab's configuration), plus the interval between them. With
 * HAProxy's default settings it takes longer.
 */
const OUT_WITHIN_MS = 6_000
/** How long a loss is observed, in ms. */
const WATCH_MS = 15_000
/**
 * A fault or a process exit belongs to a loss if it came at most this long before the first failed
 * readyz probe, in ms.
 */
const NEAR_MS = 10_000

export const grader = defineGrader({
  lab: 'api-load-balancer',
  tasks: {
    'three-servers': threeServers,
    'lose-one': { mode: 'sequence', check: loseOne },
  },
})

/** The state of each server in the balancer's rotation at `ms`. */
function standingAt({ history }: GraderContext, ms: number): Map<string, RotationChange> {
  const changes = history.rotation(BALANCER, 'boot').filter((change) => change.ms <= ms)
  return new Map(changes.map((change) => [change.server, change]))
}

/** A `fail` about servers that are not in rotation or have no HTTP health check; null if there are none. */
function missing(
  standing: ReadonlyMap<string, RotationChange>,
  servers: readonly string[],
): Verdict | null {
  const known = servers.flatMap((name) => standing.get(name) ?? [])
  const evidence = known.flatMap((change) => change.evidence)
  const named = (which: readonly string[]) => which.join(' and ')
  const out = servers.filter((name) => standing.get(name)?.up !== true)
  const inside = servers.filter((name) => !out.includes(name))
  if (out.length > 0) {
    return fail(
      'not-in-rotation',
      `${BALANCER} sends clients to ${named(inside) || 'no server'}. Add ${named(out)} to its rotation.`,
      evidence,
    )
  }
  const unasked = known.filter(({ check }) => check === 'none').map(({ server }) => server)
  if (unasked.length > 0) {
    return fail(
      'no-health-check',
      `All servers are in rotation, but ${BALANCER} has no health check for ${named(unasked)}, so a dead server would keep getting traffic. Add a health check.`,
      evidence,
    )
  }
  const shallow = known.filter(({ check }) => check !== 'L7')
  if (shallow.length > 0) {
    return fail(
      'tcp-check-only',
      `${BALANCER} only checks whether it can connect to ${named(shallow.map(({ server }) => server))}, but a frozen server still accepts connections. Make ${BALANCER} check /readyz over HTTPS.`,
      evidence,
    )
  }
  return null
}

async function threeServers(context: GraderContext): Promise<Verdict> {
  const { history } = context
  // While the balancer cannot be observed, the recorder may miss changes to the rotation, so the rotation cannot be
  // judged.
  const blind = unobservable(context, ['balancer'])
  if (blind) return blind
  const servers = serversOf(context)
  const standing = standingAt(context, history.lastMs)
  const short = missing(standing, servers)
  if (!short) {
    const other = whileSettling(context, BALANCER) ?? (await otherPath(context))
    if (other) return other
    return pass(
      `${BALANCER} has ${servers.join(', ')} in rotation and checks each of them over HTTPS.`,
      servers.flatMap((name) => standing.get(name)?.evidence ?? []),
    )
  }
  // Servers that are configured and ready, but fail the balancer's health check.
  const refused = servers.filter((name) => {
    const last = standing.get(name)
    return last?.up === false && heldForDown(context, last)
  })
  return refused.length > 0 && short.code === 'not-in-rotation'
    ? fail(
        'held-for-down',
        `${BALANCER} marks ${refused.join(' and ')} as down, even though /readyz passes there. Correct the health check on ${BALANCER}.`,
        short.evidence,
      )
    : short
}

/**
 * A `fail` if HAProxy's health check does not request /readyz. HAProxy reports that it checks over HTTP, but not which
 * path it requests, so the path is read from HAProxy's configuration file.
 */
async function otherPath(context: GraderContext): Promise<Verdict | null> {
  const config = await haproxyConfig(context, BALANCER)
  if (!config.ok) return unanswered(config)
  if (!/\bhttp(chk|-check)\b.*\/readyz\b/.test(config.value.text))
    return fail(
      'other-path',
      `The health check on ${BALANCER} does not use /readyz. Other paths can pass while a server is starting or shutting down. Use /readyz instead.`,
    )
  return config.value.isLoaded
    ? null
    : fail(
        'not-reloaded',
        `haproxy.cfg on ${BALANCER} has changed since HAProxy loaded it. Reload HAProxy.`,
      )
}

/** Whether the server is in the balancer's configuration and reports on its own /readyz that it is ready. */
function heldForDown({ history }: GraderContext, last: RotationChange): boolean {
  const own = history.api(last.server, 'readyz').at(-1)
  return !last.removed && !last.disabled && own?.ok === true && own.from < last.ms
}

interface Loss {
  readonly server: string
  /**
   * The time of the loss, in ms: that of the fault or process exit that caused it, or of the first failed probe if
   * neither is known.
   */
  readonly ms: number
  /** The change of the rotation that marked the server as down; undefined if there is none. */
  readonly out: RotationChange | undefined
  /** When the server was ready again, in ms; `Infinity` while it is not. */
  readonly backMs: number
  readonly evidence: readonly number[]
}

/** API servers whose readyz probe began to fail after the lab became ready. */
function losses(context: GraderContext): Loss[] {
  const { history } = context
  const ready = history.readyMs ?? Infinity
  return serversOf(context)
    .flatMap((server) =>
      history
        .api(server, 'readyz')
        .filter(
          (stretch, i, all) => !stretch.ok && stretch.from >= ready && all[i - 1]?.ok !== false,
        )
        .map((stretch) => lossOf(context, server, stretch)),
    )
    .sort((a, b) => a.ms - b.ms)
}

function lossOf({ history }: GraderContext, server: string, silent: ApiStretch): Loss {
  const isNear = (ms: number | null): boolean =>
    ms !== null && ms <= silent.from + 1000 && ms >= silent.from - NEAR_MS
  const fault = history
    .faults()
    // Skips faults that were made by hand on the node. They are detected only after the server has failed, so their
    // recorded time is not the time of the loss.
    .find(
      ({ target, phase, ms, seen }) =>
        !seen && target.split('/')[0] === server && phase === 'begin' && isNear(ms),
    )
  const exit = history
    .processes({ node: server, component: 'kube-apiserver' })
    .find(({ exitMs }) => isNear(exitMs))
  const ms = fault?.ms ?? exit?.exitMs ?? silent.from
  const back = history.api(server, 'readyz').find(({ ok, from }) => ok && from > silent.from)
  const backMs = back?.from ?? Infinity
  const out = history
    .rotation(BALANCER)
    .find(
      (change) =>
        change.server === server && !change.up && change.ms >= ms && change.ms <= backMs + NEAR_MS,
    )
  return {
    server,
    ms,
    out,
    backMs,
    evidence: [
      ...(fault?.evidence ?? exit?.evidence ?? []),
      ...silent.evidence,
      ...(out?.evidence ?? []),
    ],
  }
}

function loseOne(context: GraderContext): Verdict {
  const judged = losses(context).map((loss) => judgeLoss(context, loss))
  return (
    judged.find(({ status }) => status === 'pass') ??
    unobservable(context, ['api', 'balancer']) ??
    judged.at(-1) ??
    fail(
      'nothing-lost',
      'No API server has gone down since the lab became ready. Power off a control plane node.',
    )
  )
}

function judgeLoss(context: GraderContext, { server, ms, out, backMs, evidence }: Loss): Verdict {
  const { history } = context
  const short = missing(standingAt(context, ms), serversOf(context))
  if (short) {
    return fail(
      'lost-without-spare',
      `When ${server} went down, ${BALANCER} was not ready for a failover. The problem at the time: ${short.message}`,
      [...evidence, ...short.evidence],
    )
  }
  if (out?.disabled || out?.removed) {
    return fail(
      'taken-out-by-hand',
      `${server} went down, but it was ${out.removed ? 'removed from the configuration' : 'disabled by hand'} before the health check on ${BALANCER} marked it down. Put it back in rotation, take it down again, and let the health check detect the failure.`,
      evidence,
    )
  }
  const end = ms + WATCH_MS
  const waited = Math.min(out?.ms ?? context.now(), backMs) - ms
  if (!out && backMs - ms <= OUT_WITHIN_MS) {
    return fail(
      'came-back',
      `${server} was ready again after ${seconds(backMs - ms)} s, before ${BALANCER} marked it down. Keep a server down for longer.`,
      evidence,
    )
  }
  if (waited > OUT_WITHIN_MS) {
    return fail(
      'slow-check',
      `${server} went down, and ${BALANCER} kept sending clients to it for ${out ? '' : 'at least '}${seconds(waited)} s. ${BALANCER} must mark a failed server down within ${seconds(OUT_WITHIN_MS)} s.`,
      evidence,
    )
  }
  if (context.now() < end || !out) {
    return fail(
      'still-watching',
      `${server} is down${out ? ' and out of rotation' : ''}. Wait while the lab measures writes through the endpoint for ${seconds(WATCH_MS)} s.`,
      evidence,
    )
  }
  const outage = outageIn(history, { from: ms, to: end }, WRITES_MAY_FAIL_MS)
  const lines = [...evidence, ...outage.evidence]
  return judge(outage.isShort, {
    yes: ({ atMost }) =>
      pass(
        `${server} went down. ${BALANCER} took it out of rotation after ${seconds(waited)} s, and writes through the endpoint failed for ${seconds(atMost)} s.`,
        lines.slice(0, 20),
        { measured: { id: 'writes', node: server, ms: atMost } },
      ),
    no: () =>
      fail(
        'writes-failed',
        `${server} went down, and no write through the endpoint succeeded for ${seconds(outage.atLeastMs)} s. The limit is ${seconds(WRITES_MAY_FAIL_MS)} s.`,
        lines.slice(0, 20),
      ),
  })
}

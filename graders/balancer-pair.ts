import {
  type AddressChange,
  type Fault,
  type GraderContext,
  type Interval,
  type Verdict,
  unobservable,
  clip,
  complement,
  defineGrader,
  fail,
  holdsFor,
  intersection,
  judge,
  listed,
  pass,
  seconds,
  unanswered,
  union,
} from '../src/grading/index.ts'
import { serversOf, whileSettling, outageIn } from './haproxy/endpoint.ts'
import { unheardBy } from './haproxy/vrrp-peer.ts'

const BALANCERS = ['lb-1', 'lb-2'] as const
const SECOND = 'lb-2'
/** How long exactly one of the two balancers must have had the address, in ms. */
const ALONE_MS = 10_000
/** How soon after a loss the endpoint must answer again, in ms. */
const BACK_WITHIN_MS = 10_000
/** How long a loss is observed, in ms. */
const WATCH_MS = 15_000
/** The address of a lost machine may be recorded as gone up to this long before the loss itself, in ms. */
const TOLD_WITHIN_MS = 2_000

/** A frontend that listens only at the shared address cannot be asked while the other balancer has that address. */
const ASK_FRONTEND =
  'curl -sk -m 2 -o /dev/null https://127.0.0.1:6443/readyz || ss -Hltn src 172.30.0.10:6443 | grep -q .'

export const grader = defineGrader({
  lab: 'balancer-pair',
  tasks: {
    forwarding,
    standby: { mode: 'during', check: standby },
    failover: { mode: 'sequence', check: failover },
  },
})

async function forwarding(context: GraderContext): Promise<Verdict> {
  const { history } = context
  const servers = serversOf(context)
  const known = new Map(history.rotation(SECOND).map((change) => [change.server, change]))
  const up = servers.filter((name) => known.get(name)?.up)
  const evidence = servers.flatMap((name) => known.get(name)?.evidence ?? [])
  // While the balancer cannot be observed, the recorder may not have seen that the lab's setup has removed servers from
  // the rotation, so nothing can be judged.
  const blind = unobservable(context, ['balancer'])
  if (blind) return blind
  if (up.length === servers.length) {
    const settling = whileSettling(context, SECOND)
    if (settling) return settling
    const unchecked = servers.filter((name) => known.get(name)?.check !== 'L7')
    if (unchecked.length > 0) {
      const message = `${SECOND} has no HTTP health check for ${listed(unchecked)}, so it would send clients to a server that is not ready. Copy the health checks from lb-1.`
      return fail('no-health-check', message, evidence)
    }
    return (
      (await whyUnanswered(context)) ??
      pass(`${SECOND} has ${servers.join(', ')} in rotation and checks their health.`, evidence)
    )
  }
  return up.length === 0
    ? fail(
        'forwards-nowhere',
        `${SECOND} has no API server in rotation. Give it the same backend as lb-1.`,
        evidence,
      )
    : fail(
        'not-all-servers',
        `${SECOND} has ${up.join(' and ')} in rotation. Add ${servers.filter((name) => !up.includes(name)).join(' and ')}.`,
        evidence,
      )
}

async function whyUnanswered({ query }: GraderContext): Promise<Verdict | null> {
  const asked = await query.exec(SECOND, ['sh', '-c', ASK_FRONTEND])
  if (!asked.ok) return unanswered(asked)
  if (asked.value.exitCode === 0) return null
  return fail(
    'no-frontend',
    `${SECOND} has all servers in rotation, but it does not respond on port 6443. Copy the frontend from lb-1.`,
  )
}

/** All periods in which the balancer had the address. `to` is `Infinity` if the balancer still has the address. */
function held({ history }: GraderContext, balancer: string): Interval[] {
  const stretches: Interval[] = []
  for (const { node, held: has, ms } of history.claims('boot')) {
    if (node !== balancer) continue
    const last = stretches.at(-1)
    if (has) stretches.push({ from: ms, to: Infinity })
    else if (last?.to === Infinity) stretches[stretches.length - 1] = { ...last, to: ms }
  }
  return stretches
}

function linesOf(changes: readonly AddressChange[]): number[] {
  return changes.flatMap(({ evidence }) => evidence)
}

async function standby(context: GraderContext): Promise<Verdict> {
  const { history } = context
  const now = context.now()
  const since: Interval = { from: history.readyMs ?? now, to: now }
  const runsOn = (node: string) => history.processes({ node, component: 'keepalived' })
  const runs = BALANCERS.flatMap(runsOn)
  const running = BALANCERS.map((node) =>
    runsOn(node).map(({ startMs, exitMs }) => ({
      from: startMs ?? since.from,
      to: exitMs ?? Infinity,
    })),
  )
  const [one = [], other = []] = BALANCERS.map((name) => held(context, name))
  const both = intersection([one, other])
  const somebody = clip(union([...one, ...other]), since)
  const alone = complement([...both, ...complement(somebody, since)], since)
  const good = intersection([alone, ...running])
  const evidence = [...runs.flatMap((run) => run.evidence), ...linesOf(history.claims())]
  const verdict = judge(
    holdsFor(good, ALONE_MS, since, history.gaps('address'), history.pauses()),
    {
      yes: (stretch) =>
        pass(
          `keepalived was running on both balancers, and exactly one of them held the virtual IP for ${seconds(stretch.to - stretch.from)} s.`,
          evidence,
        ),
      no: () => unobservable(context, ['address']) ?? notStanding(),
    },
  )
  if (verdict.status !== 'pass') return verdict
  return (await inFault(context)) ?? (await unheardBy(context, SECOND, 'lb-1')) ?? verdict

  function notStanding(): Verdict {
    const at = { from: now, to: now }
    const stopped = BALANCERS.findLast((node) =>
      runsOn(node).every(({ exitMs }) => exitMs !== null),
    )
    if (stopped) {
      return fail(
        'no-keepalived',
        `keepalived is not running on ${stopped}. Configure and start it.`,
        evidence,
      )
    }
    if (clip(both, at).length > 0) {
      return fail(
        'both-claim',
        'Both balancers hold the virtual IP, so clients could reach either one. Correct the keepalived configuration.',
        evidence,
      )
    }
    if (clip(somebody, at).length === 0) {
      return fail(
        'nobody-claims',
        'Neither balancer holds the virtual IP. Check keepalived on both.',
        evidence,
      )
    }
    return fail(
      'settling',
      `One balancer holds the virtual IP, and keepalived is running on both. It must stay that way for ${seconds(ALONE_MS)} s.`,
      evidence,
    )
  }
}

/**
 * Checks that keepalived on the second balancer could take over the address. If its configuration is missing or
 * contains another machine's address, keepalived keeps running but never takes over.
 */
async function inFault(context: GraderContext): Promise<Verdict | null> {
  const { query, signal } = context
  const argv = ['journalctl', '--unit=keepalived', '--no-pager', '--output=cat']
  const journal = await query.exec(SECOND, argv, signal)
  if (!journal.ok) return unanswered(journal)
  const sinceStart = journal.value.stdout.split('Starting Keepalived').at(-1) ?? ''
  const state = [...sinceStart.matchAll(/Entering (\w+) STATE/g)].at(-1)?.[1]
  const hasAddress = held(context, SECOND).at(-1)?.to === Infinity
  if (state === 'BACKUP' || (state === 'MASTER' && hasAddress)) return null
  if (state === 'MASTER')
    return fail(
      'stands-by-for-nothing',
      `keepalived on ${SECOND} is in the MASTER state, but ${SECOND} does not hold the virtual IP. Compare its virtual_ipaddress with the one on lb-1.`,
    )
  return fail(
    'stands-by-for-nothing',
    `keepalived is running on ${SECOND}, but ${state ? `is in the ${state} state` : 'has no address to take over'}, so it would never take over. Correct its configuration.`,
  )
}

/** The loss of a balancer, or of its HAProxy or keepalived process. */
interface Loss {
  readonly balancer: string
  readonly ms: number
  readonly evidence: readonly number[]
}

const LOSES = ['power-off', 'unplug', 'freeze']

function losses({ history }: GraderContext): Loss[] {
  // Skips a balancer that is cut off from only some nodes, which are listed in `from`: clients can still reach it. For
  // a cut that was made by hand, the recorder lists the nodes even if the balancer is cut off from all of them, so such
  // a cut always counts.
  const isLoss = ({ fault, phase, from, seen }: Fault): boolean =>
    phase === 'begin' && LOSES.includes(fault) && (from === undefined || seen !== undefined)
  const faults = history.faults().flatMap((each): Loss[] => {
    const balancer = BALANCERS.find((name) => name === each.target)
    return balancer && isLoss(each) ? [{ balancer, ms: each.ms, evidence: each.evidence }] : []
  })
  const stopped = BALANCERS.flatMap((balancer) =>
    ['haproxy', 'keepalived'].flatMap((component) =>
      history
        .processes({ node: balancer, component })
        .filter(({ exitMs, by }) => exitMs !== null && by !== 'power' && by !== 'setup')
        .map(({ exitMs, evidence }) => ({ balancer, ms: exitMs ?? 0, evidence })),
    ),
  )
  const ready = history.readyMs ?? Infinity
  return [...faults, ...stopped].filter(({ ms }) => ms >= ready).sort((a, b) => a.ms - b.ms)
}

function failover(context: GraderContext): Verdict {
  const judged = losses(context).flatMap((loss) => judgeLoss(context, loss))
  return (
    judged.find(({ status }) => status === 'pass') ??
    unobservable(context, ['address', 'api']) ??
    judged.at(-1) ??
    fail(
      'nothing-lost',
      'No balancer has gone down since the lab became ready. Power off the one that holds the virtual IP.',
    )
  )
}

/**
 * Judges the loss of a balancer. Returns no verdict if only a process was lost, and was restarted before the other
 * balancer had to take over.
 */
function judgeLoss(context: GraderContext, { balancer, ms, evidence }: Loss): Verdict[] {
  const { history } = context
  const had = held(context, balancer).find(({ from, to }) => from < ms && to >= ms - TOLD_WITHIN_MS)
  if (!had) {
    return [
      fail(
        'standby-lost',
        `${balancer} went down, but it did not hold the virtual IP. Power off the other balancer instead.`,
        evidence,
      ),
    ]
  }
  // The balancer may lose the address before `ms`, because keepalived gives up the address before it exits.
  const lostMs = Math.min(ms, had.to)
  const next = BALANCERS.filter((name) => name !== balancer)
    .flatMap((name) => held(context, name).map((stretch) => ({ name, ...stretch })))
    .find(({ from }) => from >= lostMs && from <= lostMs + WATCH_MS)
  const now = context.now()
  if (!next) {
    if (now - ms < BACK_WITHIN_MS) return [watching(balancer, evidence)]
    // There was no need to take over: the init system restarted the process, and the balancer kept the address or got
    // it back.
    if (had.to > lostMs + WATCH_MS) return []
    return [
      fail(
        'nobody-took-over',
        `${balancer} went down while holding the virtual IP, and the other balancer did not take over within ${seconds(Math.min(now - ms, WATCH_MS))} s.`,
        evidence,
      ),
    ]
  }
  const stoodBy = history
    .processes({ node: next.name, component: 'keepalived' })
    .some(({ startMs, exitMs }) => (startMs ?? 0) <= lostMs && (exitMs ?? Infinity) >= next.from)
  if (!stoodBy) {
    return [
      fail(
        'moved-by-hand',
        `${balancer} went down, and ${next.name} got the virtual IP, but keepalived was not standing by there. Start keepalived on both balancers, then take down the active one again.`,
        evidence,
      ),
    ]
  }
  if (now < lostMs + WATCH_MS) return [watching(balancer, evidence)]
  const outage = outageIn(history, { from: lostMs, to: lostMs + WATCH_MS }, BACK_WITHIN_MS)
  const lines = [
    ...evidence,
    ...linesOf(history.claims().filter((change) => change.ms >= lostMs)),
    ...outage.evidence,
  ].slice(0, 20)
  return [
    judge(outage.isShort, {
      yes: ({ atMost }) =>
        pass(
          `${balancer} went down. ${next.name} took over the virtual IP ${seconds(next.from - lostMs)} s later, and writes through the endpoint failed for ${seconds(atMost)} s.`,
          lines,
          { measured: { id: 'writes', node: balancer, ms: atMost } },
        ),
      no: () =>
        fail(
          'endpoint-dead',
          `${balancer} went down, and ${next.name} took over the virtual IP ${seconds(next.from - lostMs)} s later, but no write through the endpoint succeeded for ${seconds(outage.atLeastMs)} s. Check the backend on ${next.name}.`,
          lines,
        ),
    }),
  ]
}

function watching(balancer: string, evidence: readonly number[]): Verdict {
  return fail(
    'still-watching',
    `${balancer} is down. Wait while the lab measures writes through the endpoint for ${seconds(WATCH_MS)} s.`,
    evidence,
  )
}

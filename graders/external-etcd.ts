import {
  type Check,
  type Fault,
  type GraderContext,
  type Interval,
  type Verdict,
  unobservable,
  clip,
  defineGrader,
  during,
  fail,
  holdsFor,
  intersection,
  judge,
  judgeAnswer,
  lengthOf,
  numberOf,
  pass,
  powerKept,
  seconds,
  requireObserved,
  successes,
  union,
  writeOutage,
} from '../src/grading/index.ts'

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3']
const SERVERS = ['cp-1', 'cp-2', 'cp-3']
/** How long both machines must be off at the same time, in ms. */
const AWAY_FOR_MS = 15_000
/** How long an etcd election and a failover of the balancer may take together, in ms. */
const FAILOVER_MS = 8_000
/** How long all members and API servers must be healthy again at the same time, in ms. */
const WHOLE_FOR_MS = 10_000

/** Makes a check report an error instead of a `fail` while etcd cannot be observed. */
const seen = (check: Check): Check => requireObserved(['etcd'], check)

export const grader = defineGrader({
  lab: 'external-etcd',
  tasks: {
    'server-survives': { mode: 'during', check: seen(serversSurvive) },
    'lose-both': { mode: 'during', check: seen(bothLost) },
    'stacked-left': seen(stackedLeft),
    'all-back': { mode: 'sequence', check: seen(allBack) },
  },
})

interface Loss extends Interval {
  readonly node: string
  readonly evidence: readonly number[]
}

/** Periods in which one of `nodes` had no power. `to` is `Infinity` if the node is still off. */
function losses({ history }: GraderContext, nodes: readonly string[]): Loss[] {
  const faults = history.faults().filter(({ fault }) => fault === 'power-off')
  const isOf =
    (node: string, phase: Fault['phase']) =>
    (fault: Fault): boolean =>
      fault.target === node && fault.phase === phase
  return nodes.flatMap((node) =>
    faults.filter(isOf(node, 'begin')).map(({ ms, evidence }): Loss => {
      const end = faults.find((each) => isOf(node, 'end')(each) && each.ms > ms)
      return { node, from: ms, to: end?.ms ?? Infinity, evidence }
    }),
  )
}

interface Both extends Interval {
  readonly server: Loss
  readonly member: Loss
}

/** Times at which a control-plane node and an etcd node were off together, oldest first. */
function together(context: GraderContext): Both[] {
  const members = losses(context, MEMBERS)
  return losses(context, SERVERS)
    .flatMap((server) =>
      members.flatMap((member): Both[] => {
        const [both] = clip([server], member)
        return both && lengthOf(both) > 0 ? [{ ...both, server, member }] : []
      }),
    )
    .sort((a, b) => a.from - b.from)
}

/**
 * Checks that every API server with power stays ready while an etcd member is off. That works because each API server
 * knows all three members.
 */
function serversSurvive(context: GraderContext): Verdict {
  const { history } = context
  const lost = losses(context, MEMBERS)
  const off = losses(context, SERVERS)
  let unready: Verdict | null = null
  for (const loss of lost) {
    // The window begins when etcd has had enough time to elect a new leader.
    const window = { from: loss.from + FAILOVER_MS, to: loss.from + AWAY_FOR_MS }
    if (loss.to < window.to || context.now() < window.to) continue
    const alive = SERVERS.filter(
      (server) =>
        !off.some((each) => each.node === server && each.to > loss.from && each.from < window.to),
    )
    const told = Math.min(...alive.map((server) => history.api(server, 'readyz').at(-1)?.to ?? 0))
    if (alive.length === 0 || told < window.to) continue
    const ready = intersection(alive.map((server) => successes(history.api(server, 'readyz'))))
    const held = during(ready, window, history.gaps('api'))
    if (held.seen === 'yes') {
      return pass(
        `${loss.node} was off, and ${alive.join(', ')} stayed ready, because each API server can use every member.`,
        loss.evidence,
      )
    }
    if (held.seen === 'no') {
      unready = fail(
        'server-unready',
        `While ${loss.node} was off, the API server on at least one running node was not ready. Power all nodes on and try again.`,
        loss.evidence,
      )
    }
  }
  const blind = unobservable(context, ['api'])
  if (blind) return blind
  if (unready) return unready
  return lost.length > 0
    ? fail('not-long-enough', `Leave ${lost.at(-1)?.node} off for ${seconds(AWAY_FOR_MS)} s.`)
    : powerKept(
        history,
        'no-member-lost',
        (node) => MEMBERS.includes(node),
        'No etcd node has been powered off yet. Power one off.',
      )
}

function bothLost(context: GraderContext): Verdict {
  const lostMembers = losses(context, MEMBERS)
  const twoLostIn = (window: Interval): Loss | undefined =>
    lostMembers.find((a) =>
      lostMembers.some(
        (b) =>
          b.node !== a.node && intersection([[a], [b], [window]]).some((all) => lengthOf(all) > 0),
      ),
    )
  let worst: Verdict | null = null
  for (const both of together(context)) {
    const { server, member } = both
    const window = {
      from: Math.min(server.from, member.from),
      to: Math.min(both.to, context.now()),
    }
    const { longestMs, knownUntil } = writeOutage(context, window)
    const evidence = [...server.evidence, ...member.evidence]
    const names = `${server.node} and ${member.node}`
    if (longestMs > FAILOVER_MS) {
      const quorumLost = twoLostIn(window)
      worst = quorumLost
        ? fail(
            'two-members-lost',
            'Two of the three etcd nodes were off at the same time, so etcd had no majority. Power off only one of them.',
            quorumLost.evidence,
          )
        : fail(
            'writes-stopped',
            `${names} were off, and no write succeeded for ${seconds(longestMs)} s. Power all nodes on and try again.`,
            evidence,
          )
    } else if (Math.min(window.to, knownUntil) - both.from >= AWAY_FOR_MS) {
      return pass(
        `${names} were off together, and writes paused for at most ${seconds(Math.max(longestMs, 100))} s.`,
        evidence,
      )
    } else {
      worst ??= fail(
        'not-long-enough',
        `Leave both ${names} off for ${seconds(AWAY_FOR_MS)} s.`,
        evidence,
      )
    }
  }
  const blind = unobservable(context, ['api'])
  if (worst) return blind ?? worst
  if (blind) return blind
  const quorumLost = twoLostIn({ from: 0, to: context.now() })
  if (quorumLost) {
    return fail(
      'two-members-lost',
      'Two etcd nodes were off at the same time, but no control plane node was. Power off one control plane node and one etcd node.',
      quorumLost.evidence,
    )
  }
  const servers = losses(context, SERVERS)
  if (servers.length > 0 && lostMembers.length > 0) {
    return fail(
      'not-together',
      'A control plane node and an etcd node were off, but not at the same time. Power both off and leave them off.',
    )
  }
  const ended = context.history
    .processes()
    .find(
      ({ component, exitMs }) =>
        exitMs !== null && (component === 'etcd' || component === 'kube-apiserver'),
    )
  if (ended && servers.length === 0 && lostMembers.length === 0) {
    return fail(
      'process-only',
      `${ended.component} on ${ended.node} exited, but its node stayed on. Power off the whole node.`,
      ended.evidence,
    )
  }
  return powerKept(
    context.history,
    'nothing-lost',
    (node) => [...MEMBERS, ...SERVERS].includes(node),
    'Power off a control plane node and an etcd node, and leave both off.',
  )
}

/**
 * Checks the answer to how many etcd members would have been left if each member had run on the control-plane node with
 * the same number.
 */
function stackedLeft(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'stacked-left', numberOf('members'), ({ said, ms }) => {
    const before = together(context).findLast(({ from }) => from <= ms)
    if (!before) {
      return fail(
        'nothing-lost-yet',
        'When you answered, a control plane node and an etcd node had not been off at the same time yet. Do that first.',
      )
    }
    // Every node that was off at that time counts, also if more than one node of each kind was off.
    const off = losses(context, [...SERVERS, ...MEMBERS]).filter(
      ({ from, to }) => from <= before.from && to > before.from,
    )
    const left = 3 - new Set(off.map(({ node }) => node.at(-1))).size
    return said === left
      ? pass(
          `You lost ${off.map(({ node }) => node).join(' and ')}. With stacked etcd, ${left} of three members would have been left, and two are needed.`,
          off.flatMap((loss) => loss.evidence),
        )
      : fail(
          'not-the-number',
          'Imagine that each node you powered off ran both an API server and an etcd member. Count the members that would be left.',
        )
  })
}

function allBack(context: GraderContext): Verdict {
  const { history } = context
  const lost = together(context)
  const last = lost.at(-1)
  if (!last)
    return fail(
      'nothing-lost',
      'A control plane node and an etcd node have not been off at the same time yet. Do that first.',
    )
  const off = [...losses(context, MEMBERS), ...losses(context, SERVERS)].find(
    ({ to }) => to === Infinity,
  )
  if (off) return fail('still-off', `${off.node} is still off. Power it on.`, off.evidence)
  const healthy = intersection([
    ...MEMBERS.map((name) => successes(history.etcd(name))),
    ...SERVERS.map((name) => successes(history.api(name, 'readyz'))),
  ])
  const window = { from: last.to, to: context.now() }
  const gaps = union([...history.gaps('api'), ...history.gaps('etcd')])
  return judge(holdsFor(healthy, WHOLE_FOR_MS, window, gaps, history.pauses()), {
    yes: () => pass('Three members and three API servers have all been healthy for 10 s.'),
    no: () =>
      fail(
        'not-healthy-yet',
        'All nodes are on, but the members and API servers have not all been healthy for 10 s yet. Wait.',
      ),
  })
}

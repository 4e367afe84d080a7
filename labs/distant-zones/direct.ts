/** Keeps the far member far away, and tests the members' timers after each `lab start`. */
import { type Director, type StartReply, faultSpans } from '../../src/grading/index.ts'
import { CONGESTED, ENDED, FROZEN, commonLeader, failoverOf } from './elections.ts'
import { AFTER_SPIKE_MS, ELECTION_LIMIT_MS, SPIKE_LASTS_MS, SPIKE_MS } from './limits.ts'
import { FAR, MEMBERS, moveAway } from './zones.ts'

/** Prints the timers of the running etcd, whether they are flags or variables. */
const TIMERS = `pid=$(pgrep -ox etcd) && cat /proc/$pid/cmdline /proc/$pid/environ | tr '\\0' ' ' |
  grep -oiE '(heartbeat.interval|election.timeout)[= ][0-9]+' || true`

export async function direct(director: Director): Promise<void> {
  await Promise.all([keepDistance(director), offerTests(director)])
}

/** A loss of power ends the latency. */
async function keepDistance(director: Director): Promise<void> {
  const { history } = director
  const isNear = () =>
    !faultSpans(history, 'latency', 'boot').some(({ hidden, to }) => hidden && to === Infinity)
  const hasPower = () =>
    !faultSpans(history, 'power-off').some(({ node, to }) => node === FAR && to === Infinity)
  for (;;) {
    await director.until(`${FAR} to start again`, async () => isNear() && hasPower())
    await moveAway(director).catch(() => director.sleep(1000))
  }
}

async function offerTests(director: Director): Promise<void> {
  for (;;) {
    await director.untilStart(() => reply(director))
    // A step fails if the learner powers its node off, or stops its member.
    const isWhole = await runTest(director).then(
      () => true,
      () => false,
    )
    director.note(ENDED, 'The test is over', { isWhole })
  }
}

function reply({ history }: Director): StartReply {
  if (commonLeader(history) === null) {
    return {
      refuse:
        'the test needs all three members to agree on a leader. Wait a moment, or find out why they do not: ssh NODE journalctl -u etcd',
    }
  }
  return {
    accept:
      'The test congests the leader’s links, then freezes the leader. Change nothing until lab check tuned shows the result, in about half a minute.',
  }
}

async function runTest(director: Director): Promise<void> {
  const { history, now } = director
  const first = await leaderOf(director)
  const timers = await Promise.all(MEMBERS.map((member) => timersOf(director, member)))
  director.note(CONGESTED, `The test begins: the links of ${first} are congested`, {
    timers: MEMBERS.map((member, i) => `${member} has ${timers[i]}`).join(', '),
    areSame: new Set(timers).size === 1,
  })
  const from = MEMBERS.filter((member) => member !== first)
  await director.fault({ fault: 'latency', target: first, from, amount: SPIKE_MS })
  await director.sleep(SPIKE_LASTS_MS)
  // The end of the fault would drop the packets that still wait, and TCP's back-off would prolong the silence.
  await director.fault({ fault: 'latency', target: first, from, amount: 1 })
  await director.sleep(AFTER_SPIKE_MS)
  await director.fault({ fault: 'end-latency', target: first })

  const leader = await leaderOf(director)
  const target = `${leader}/etcd`
  await director.fault({ fault: 'freeze', target })
  const frozenMs = now()
  director.note(FROZEN, `The leader ${leader} hangs`, { leader })
  const endsAt = director.elapsed() + ELECTION_LIMIT_MS
  await director.until('a new leader', async () => {
    const { electedMs } = failoverOf(history, leader, { from: frozenMs, to: now() })
    return electedMs < Infinity || director.elapsed() > endsAt
  })
  await director.fault({ fault: 'thaw', target })
}

async function leaderOf(director: Director): Promise<string> {
  let leader = ''
  const isKnown = async () => (leader = commonLeader(director.history) ?? '') !== ''
  await director.until('a leader', isKnown, ELECTION_LIMIT_MS)
  return leader
}

/** Returns heartbeat interval and election timeout, such as `100/1000 ms`, which are etcd's defaults. */
async function timersOf(director: Director, member: string): Promise<string> {
  const { stdout } = await director.exec(member, ['sh', '-c', TIMERS])
  const heartbeat = /interval.(\d+)/i.exec(stdout)?.[1] ?? 100
  const election = /timeout.(\d+)/i.exec(stdout)?.[1] ?? 1000
  return `${heartbeat}/${election} ms`
}

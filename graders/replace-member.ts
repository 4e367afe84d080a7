import {
  type Check,
  type GraderContext,
  type ListedMember,
  type MemberListStretch,
  type Verdict,
  unobservable,
  counted,
  defineGrader,
  fail,
  holdsFor,
  intersection,
  judge,
  judgeAnswer,
  memberNamed,
  notObserved,
  pass,
  seconds,
  requireObserved,
  successes,
  writeOutage,
} from '../src/grading/index.ts'

/** How long three members must be healthy together before the cluster counts as complete, in ms. */
const WHOLE_FOR_MS = 10_000
/**
 * The longest time without a successful write that is accepted, in ms. A change of members does not interrupt writes,
 * but the loss of the quorum does.
 */
const WRITES_STOPPED_MS = 5_000

/** Makes a check report an error instead of a `fail` while the members cannot be observed. */
const seen = (check: Check): Check => requireObserved(['members', 'etcd'], check)

export const grader = defineGrader({
  lab: 'replace-member',
  tasks: {
    'dead-member': seen(deadMemberNamed),
    'remove-dead': seen(removed),
    learner: seen(joinedAsLearner),
    voter: { mode: 'sequence', check: seen(threeVoters) },
    'writes-went-on': { mode: 'during', check: seen(writesWentOn) },
  },
})

interface Case {
  readonly dead: ListedMember
  /** The member list when the lab became ready. */
  readonly first: MemberListStretch
  /** The current member list. */
  readonly last: MemberListStretch
  /** Members that are listed now, but were not when the lab became ready. */
  readonly added: readonly ListedMember[]
}

/** Finds the dead member, which did not answer when the lab became ready, and compares the member lists. */
function caseOf({ history, now }: GraderContext): Case | Verdict {
  const lists = history.members()
  const [first, last] = [lists[0], lists.at(-1)]
  const ready = history.readyMs ?? Infinity
  const dead = first?.members.find(
    ({ name }) => !history.etcd(name, 'boot').findLast(({ from }) => from <= ready)?.ok,
  )
  if (!first || !last || !dead) return notObserved({ from: ready, to: now() })
  const known = new Set(first.members.map(({ id }) => id))
  return { dead, first, last, added: last.members.filter(({ id }) => !known.has(id)) }
}

/**
 * Runs `check` with the dead member and the member lists. While the member list cannot be read, the verdict of `check`
 * counts only if it is a pass.
 */
function withCase(context: GraderContext, check: (seen: Case) => Verdict): Verdict {
  const seen = caseOf(context)
  if ('status' in seen) return seen
  const verdict = check(seen)
  return verdict.status === 'pass' ? verdict : (unobservable(context, ['members']) ?? verdict)
}

function deadMemberNamed(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'dead-member', memberNamed(context.history), ({ said }) =>
    withCase(context, ({ dead, first }) => {
      if (said.id === null) {
        const message =
          'That is a node name. Answer with the dead member’s ID from the member list.'
        return fail('not-an-id', message)
      }
      if (said.id === dead.id) {
        return pass(`That is the member on ${dead.name}, which is not responding.`, first.evidence)
      }
      const isOfFirst = first.members.some(({ id }) => id === said.id)
      const why = isOfFirst
        ? `is the member on ${said.name}, which is healthy`
        : 'member was added later'
      return fail('not-the-dead-member', `That ${why}.`)
    }),
  )
}

function removed(context: GraderContext): Verdict {
  return withCase(context, ({ dead, last }) =>
    last.members.some(({ id }) => id === dead.id)
      ? fail(
          'still-listed',
          // This message does not name the member, because the learner has to find it.
          'The cluster still lists the dead member, so it still counts towards quorum. Remove it.',
          last.evidence,
        )
      : pass(`The cluster no longer lists ${dead.id} (${dead.name}).`, last.evidence),
  )
}

function joinedAsLearner(context: GraderContext): Verdict {
  const { history } = context
  return withCase(context, ({ dead, last, added }) => {
    const learned = history
      .etcd(dead.name)
      .find(({ ok, learner, memberId }) => ok && learner && memberId !== dead.id)
    if (learned) {
      return pass(
        `${dead.name} rejoined as a new member, learner ${learned.memberId}.`,
        learned.evidence,
      )
    }
    const [fresh] = added
    if (!fresh) {
      return fail(
        'not-added',
        'No member has been added to the cluster yet. Add a new one as a learner.',
        last.evidence,
      )
    }
    const joined = history
      .members()
      .find(({ members }) => members.some(({ id }) => id === fresh.id))
    const wasLearner = joined?.members.some(({ id, learner }) => id === fresh.id && learner)
    // A promoted member passes even if the recorder never saw it answer as a learner, because etcd promotes only
    // members that have caught up.
    if (!fresh.learner && wasLearner) {
      return pass(`${fresh.id} was added as a learner and has since been promoted.`, [
        ...(joined?.evidence ?? []),
        ...last.evidence,
      ])
    }
    const address = dead.peerUrls.join()
    if (fresh.peerUrls.join() !== address) {
      return fail(
        'wrong-peer-url',
        `The new member ${fresh.id} is listed at ${fresh.peerUrls.join()} and has not responded. The member on ${dead.name} used ${address}. Check the peer URL.`,
        last.evidence,
      )
    }
    if (!fresh.learner) {
      return fail(
        'voter-at-once',
        `The new member ${fresh.id} was added directly as a voter, although its log was empty. Add it as a learner.`,
        last.evidence,
      )
    }
    const exits = history
      .processes({ node: dead.name, component: 'etcd' })
      .filter(({ exitMs }) => exitMs !== null && exitMs > last.from)
    const tried =
      exits.length > 0 ? ` etcd on ${dead.name} has exited since the learner was added.` : ''
    return fail(
      'new-member-not-started',
      `The learner ${fresh.id} is listed, but is not following the leader yet.${tried}`,
      [...last.evidence, ...exits.flatMap(({ evidence }) => evidence.slice(-1)).slice(-1)],
    )
  })
}

function threeVoters(context: GraderContext): Verdict {
  const { history } = context
  return withCase(context, ({ dead, last }) => {
    if (last.members.some(({ id }) => id === dead.id)) {
      const back = history.etcd(dead.name).find(({ ok, memberId }) => ok && memberId === dead.id)
      return back
        ? fail(
            'old-data-directory',
            `The member ${dead.id} is running again on the rescued data, which may be missing entries it had acknowledged. Add a new member with an empty data directory.`,
            back.evidence,
          )
        : fail('still-listed', 'The cluster still lists the dead member. Remove it.', last.evidence)
    }
    const unstarted = last.members.find(({ name }) => name === '')
    if (unstarted) {
      const as = unstarted.learner ? 'as a learner' : 'as a voter'
      const message = `The member ${unstarted.id} is listed ${as}, but has never started. Start etcd on its node.`
      return fail('new-member-not-started', message, last.evidence)
    }
    const learner = last.members.find((each) => each.learner)
    if (learner) {
      const message = `The member ${learner.id} is still a learner, so it cannot vote. Promote it.`
      return fail('still-learner', message, last.evidence)
    }
    const names = last.members.map(({ name }) => name)
    if (names.length < 3) {
      const message = `The cluster has ${counted(names.length, 'voter')}. It needs three.`
      return fail('member-missing', message, last.evidence)
    }
    const healthy = intersection(history.etcdMembers().map((node) => successes(history.etcd(node))))
    const window = { from: last.from, to: context.now() }
    return judge(holdsFor(healthy, WHOLE_FOR_MS, window, history.gaps('etcd'), history.pauses()), {
      yes: () =>
        pass(
          `${names.join(', ')} have all been healthy voters for ${seconds(WHOLE_FOR_MS)} s.`,
          last.evidence,
        ),
      no: () =>
        fail(
          'not-healthy-yet',
          `Three voters are listed, but they have not all been healthy for ${seconds(WHOLE_FOR_MS)} s yet. Wait.`,
          last.evidence,
        ),
    })
  })
}

/** Checks that writes continued from when the lab became ready until the cluster had three living voters again. */
function writesWentOn(context: GraderContext): Verdict {
  const { history } = context
  const from = history.readyMs ?? 0
  const seen = caseOf(context)
  if ('status' in seen) return seen
  const whole = history
    .members()
    .find(
      ({ members }) =>
        members.length === 3 &&
        members.every(({ id, learner, name }) => id !== seen.dead.id && !learner && name !== ''),
    )
  const outage = writeOutage(context, { from, to: whole?.from ?? context.now() })
  if (outage.longestMs > WRITES_STOPPED_MS) {
    return fail(
      'writes-stopped',
      `No write succeeded for ${seconds(outage.longestMs)} s. Reset the lab, and keep the two healthy members, the API servers and the load balancer running while you replace the dead member.`,
      [],
    )
  }
  const blind = unobservable(context, ['members', 'api'])
  if (blind) return blind
  if (!whole || outage.knownUntil < whole.from) {
    return fail(
      'not-done-yet',
      'The dead member has not been replaced yet; writes have continued so far.',
    )
  }
  return pass(
    `The member was replaced, and writes paused for at most ${seconds(Math.max(outage.longestMs, 100))} s.`,
    whole.evidence,
  )
}

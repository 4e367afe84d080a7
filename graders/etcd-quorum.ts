import {
  type GraderContext,
  type Verdict,
  defineGrader,
  drawFrom,
  etcdLeaderAt,
  fail,
  isAnyOf,
  judge,
  judgeAnswer,
  memberNamed,
  numberOf,
  pass,
} from '../src/grading/index.ts'
import { NOTE_KEY, drawNote } from '../labs/etcd-quorum/note.ts'
import { lastTold } from './etcd-quorum/last-told.ts'
import { broughtBack, lostOne, lostTwo, quorumLostAt } from './etcd-quorum/losses.ts'

export const grader = defineGrader({
  lab: 'etcd-quorum',
  tasks: {
    leader,
    term,
    'lose-one': lostOne,
    'lose-two': lostTwo,
    'what-answered': whatAnswered,
    'bring-one-back': broughtBack,
  },
})

function leader(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'leader', memberNamed(context.history), ({ said, ms }) =>
    judge(
      lastTold((at) => etcdLeaderAt(context.history, at), ms),
      {
        yes: (seen) =>
          said.name === seen.leader
            ? pass(
                `${said.name} was the leader in term ${seen.term} when you answered.`,
                seen.evidence,
              )
            : fail('not-the-leader', 'When you answered, another member was the leader.'),
        no: () => fail('nobody-led', 'When you answered, etcd had no leader.'),
      },
    ),
  )
}

function term(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'term', numberOf('terms'), ({ said, ms }) =>
    judge(
      lastTold((at) => etcdLeaderAt(context.history, at), ms),
      {
        yes: (seen) =>
          said === seen.term
            ? pass(`It was term ${seen.term} when you answered.`, seen.evidence)
            : fail('not-the-term', 'When you answered, the members reported a different term.'),
        no: () => fail('nobody-led', 'When you answered, etcd had no leader.'),
      },
    ),
  )
}

/**
 * Checks the text of the note, and that two members were lost when the learner answered. The text alone does not show
 * when the note was read, because it never changes.
 */
function whatAnswered(context: GraderContext): Promise<Verdict> {
  const note = drawNote((salt, n) => drawFrom(context.seed, salt, n))
  // The output of etcdctl is accepted, too. etcdctl prints the key above the value, or the value as base64 in JSON.
  const read = isAnyOf(note, `${NOTE_KEY} ${note}`, btoa(note))
  return judgeAnswer(context, 'what-answered', read, ({ said, ms }) => {
    if (!said) return fail('not-the-note', 'The note says something else.')
    return judge(
      lastTold((at) => quorumLostAt(context.history, at), ms),
      {
        yes: () =>
          pass(
            'With two members down, a serializable read still succeeded: the remaining member returned its local copy.',
          ),
        no: () =>
          fail(
            'asked-with-a-majority',
            'The note is right, but etcd had a majority when you answered. Read it and answer again while two members are down.',
          ),
      },
    )
  })
}

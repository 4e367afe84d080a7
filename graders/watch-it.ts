import {
  type GraderContext,
  type Verdict,
  defineGrader,
  etcdLeaderAt,
  fail,
  judge,
  judgeAnswer,
  memberNamed,
  pass,
} from '../src/grading/index.ts'
import { lastTold } from './etcd-quorum/last-told.ts'
import { firedLive } from './watch-it/live-alert.ts'
import { readByHand } from './watch-it/reading.ts'
import { ruleFitsRuns } from './watch-it/rule.ts'

export const grader = defineGrader({
  lab: 'watch-it',
  tasks: {
    'read-by-hand': readByHand,
    'etcd-leader': etcdLeader,
    'write-rule': ruleFitsRuns,
    'see-it-fire': firedLive,
  },
})

function etcdLeader(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'etcd-leader', memberNamed(context.history), ({ said, ms }) =>
    judge(
      lastTold((at) => etcdLeaderAt(context.history, at), ms),
      {
        yes: ({ leader, evidence }) =>
          said.name === leader
            ? pass(`The etcd member on ${leader} was the leader when you answered.`, evidence)
            : fail('not-the-leader', 'When you answered, another member was the leader.'),
        no: () => fail('no-leader', 'When you answered, etcd had no leader. Answer again.'),
      },
    ),
  )
}

import {
  type GraderContext,
  type Verdict,
  defineGrader,
  fail,
  isAnyOf,
  judgeAnswer,
  pass,
} from '../src/grading/index.ts'
import { broughtBack, memberStopped } from './stacked-member-loss/member.ts'
import { leaseMoved, secondsUntilMoved } from './stacked-member-loss/lease.ts'

export const grader = defineGrader({
  lab: 'stacked-member-loss',
  tasks: {
    'stop-member': { mode: 'sequence', check: memberStopped },
    'what-fails': whatFails,
    'lease-moves': { mode: 'sequence', check: leaseMoved },
    'until-moved': secondsUntilMoved,
    'bring-back': { mode: 'sequence', check: broughtBack },
  },
})

/**
 * The checks of /readyz that fail without etcd. Both names are right answers. /livez also has the check `etcd`, but not
 * `etcd-readiness`, which waits longer.
 */
const ETCD_CHECKS = ['etcd', 'etcd-readiness'].flatMap((name) => [
  name,
  `[-]${name}`,
  // Learners may also answer with the whole line of the output.
  `[-]${name} failed: reason withheld`,
])

function whatFails(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'what-fails', isAnyOf(...ETCD_CHECKS), ({ said }) =>
    said
      ? pass('The API server is running but reports that it cannot reach etcd.')
      : fail('not-that-check', 'That check either passes or does not exist.'),
  )
}

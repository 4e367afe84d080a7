/** Decides about each task of the lab from what was recorded. Checks run every second. */
import {
  type GraderContext,
  type Verdict,
  answerIs,
  choice,
  defineGrader,
  fail,
  holdsFor,
  judge,
  nodeCordoned,
  pass,
} from 'halab'

export const grader = defineGrader({
  lab: 'cordon',
  tasks: {
    cordon: workerCordoned,
    'old-pod': (context) => answerIs(context, 'old-pod', choice('It stays')),
  },
})

function workerCordoned({ history, now }: GraderContext): Verdict {
  const cordoned = nodeCordoned(history, 'w-1')
  const sinceReady = { from: history.readyMs ?? 0, to: now() }
  return judge(holdsFor(cordoned.holding, 3000, sinceReady, cordoned.gaps), {
    yes: (window) => pass('w-1 was closed to new Pods for 3 s.', cordoned.evidence(window)),
    no: () => fail('not-cordoned', 'w-1 has not been unschedulable for 3 s yet. Cordon it.'),
  })
}

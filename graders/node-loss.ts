import {
  type GraderContext,
  type Verdict,
  unobservable,
  defineGrader,
  powerKept,
} from '../src/grading/index.ts'
import { healed } from './node-loss/healed.ts'
import { type Loss, losses } from './node-loss/loss.ts'
import { noticed } from './node-loss/noticed.ts'
import { survives } from './node-loss/survives.ts'

export const grader = defineGrader({
  lab: 'node-loss',
  tasks: {
    noticed,
    survives: { mode: 'edge', check: ofSomeLoss(survives) },
    healed: { mode: 'edge', check: ofSomeLoss(healed) },
  },
})

/**
 * Turns a check of one loss into a check of all losses of workers. The new check passes if one loss passes, and
 * otherwise gives the verdict on the latest loss.
 */
function ofSomeLoss(judgeLoss: (context: GraderContext, loss: Loss) => Verdict) {
  return (context: GraderContext): Verdict => {
    const verdicts = losses(context.history).map((loss) => judgeLoss(context, loss))
    const decided = verdicts.find(({ status }) => status === 'pass') ?? verdicts.at(-1)
    if (decided?.status === 'pass') return decided
    const blind = unobservable(context, ['processes', 'pods', 'nodes', 'app/web'])
    return (
      blind ??
      decided ??
      powerKept(
        context.history,
        'no-worker-lost',
        (node) => node.startsWith('w-'),
        'No worker has lost power yet. Power off one that runs web Pods.',
      )
    )
  }
}

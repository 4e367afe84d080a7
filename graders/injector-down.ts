import {
  type GraderContext,
  type Verdict,
  answerIs,
  choice,
  oneName,
  defineGrader,
  drawFrom,
} from '../src/grading/index.ts'
import { drawnBreak } from '../labs/injector-down/break.ts'
import { injectorBack } from './injector-down/injector-back.ts'
import { proxied } from './injector-down/proxied.ts'
import { systemGoesOn } from './injector-down/system.ts'
import { INJECTOR, INJECTOR_CONFIGURATION } from './linkerd/control-plane.ts'

export const grader = defineGrader({
  lab: 'injector-down',
  tasks: {
    'refused-by': (context) =>
      answerIs(
        context,
        'refused-by',
        oneName(`${INJECTOR}.linkerd.io`, INJECTOR_CONFIGURATION, INJECTOR),
      ),
    'system-goes-on': systemGoesOn,
    cause: explained,
    'injector-back': injectorBack,
    proxied,
  },
})

function explained(context: GraderContext): Verdict {
  const { cause } = drawnBreak((salt, n) => drawFrom(context.seed, salt, n))
  return answerIs(context, 'cause', choice(cause))
}

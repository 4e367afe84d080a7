import {
  type GraderContext,
  type Verdict,
  defineGrader,
  drawFrom,
  fail,
  judgeAnswer,
  oneOf,
  pass,
} from '../src/grading/index.ts'
import { CAUSES, type Breakage, drawBreakage } from '../labs/broken-election/breakage.ts'
import { repaired } from './broken-election/repaired.ts'

export const grader = defineGrader({
  lab: 'broken-election',
  tasks: {
    component: named,
    cause: explained,
    repair: { mode: 'sequence', check: repaired },
  },
})

function breakageOf({ seed }: GraderContext): Breakage {
  return drawBreakage((salt, n) => drawFrom(seed, salt, n))
}

function named(context: GraderContext): Promise<Verdict> {
  const read = oneOf(['kube-controller-manager', 'kube-scheduler'], {
    also: { 'controller-manager': 'kube-controller-manager', scheduler: 'kube-scheduler' },
  })
  return judgeAnswer(context, 'component', read, ({ said }) =>
    said === breakageOf(context).component
      ? pass(`Leader election was broken for ${said}.`)
      : fail('not-the-component', `Leader election works for ${said}.`),
  )
}

function explained(context: GraderContext): Promise<Verdict> {
  const read = oneOf(CAUSES, { code: 'unknown-cause' })
  return judgeAnswer(context, 'cause', read, ({ said }) => {
    const { cause, component } = breakageOf(context)
    return said === cause
      ? pass(`The ${component} election was broken. Root cause: ${cause}.`)
      : fail('not-the-cause', 'That cause would produce different symptoms.')
  })
}

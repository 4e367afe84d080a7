/** What the director and the grader both need to know: what works, and what happened in a test. */
import {
  type History,
  type Interval,
  type Leadership,
  type Need,
  allHold,
  appUp,
  doesNotHold,
  leaderships,
  nodeReady,
  writesUp,
} from '../../src/grading/index.ts'
import { hasLeader } from '../shared/leaders.ts'
import { admissionIs } from './admission.ts'

const ELECTED = ['kube-controller-manager', 'kube-scheduler']

/** What users and developers need, in the order in which it returns. */
export function needs(history: History): readonly Need[] {
  return [
    {
      code: 'writes-fail',
      symptom: 'API writes fail or take more than a second',
      fact: writesUp(history),
    },
    {
      code: 'no-leader',
      symptom: 'the scheduler or the controller manager has no leader',
      fact: allHold(...ELECTED.map((component) => hasLeader(history, component))),
    },
    {
      code: 'no-pods',
      symptom: 'new shop Pods are not being admitted',
      fact: admissionIs(history, 'open', 'strict'),
    },
    {
      code: 'shop-fails',
      symptom: 'requests to the shop get no response',
      fact: appUp(history, 'shop'),
    },
  ]
}

/** The needs, and the rule that the cluster had before the incident. */
export function needsAndRule(history: History): readonly Need[] {
  const rule = {
    code: 'not-refused',
    symptom: 'Pods with an unpinned image are being admitted',
    fact: doesNotHold(admissionIs(history, 'open')),
  }
  return [...needs(history), rule]
}

/** What must hold at the end of a test in which `worker` hangs. */
export function recovery(history: History, worker: string): readonly Need[] {
  const noticed = {
    code: 'not-noticed',
    symptom: `${worker} is still shown as Ready`,
    fact: doesNotHold(nodeReady(history, worker)),
  }
  return [noticed, ...needsAndRule(history)]
}

/** A scheduler or controller manager that stopped leading in `window`. */
export function lostLeader(history: History, window: Interval): Leadership | undefined {
  return ELECTED.flatMap((component) => leaderships(history, component)).find(({ to, holding }) => {
    const endMs = to ?? holding.untilMs ?? Infinity
    return endMs >= window.from && endMs <= window.to
  })
}

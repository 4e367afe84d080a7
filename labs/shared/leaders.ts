/** Whether the scheduler or the controller manager has a leader. */
import { type History, type Timeline, leaderships, timeline } from '../../src/grading/index.ts'

/** Holds while a process of `component` runs and holds its lease. */
export function hasLeader(history: History, component: string): Timeline {
  const terms = leaderships(history, component)
    .filter(({ run }) => run !== null)
    .map(({ from, to, evidence }) => ({ from, to: to ?? Infinity, evidence }))
  return timeline(terms, [...history.gaps('leases'), ...history.gaps('processes')], terms)
}

/** Whether users have what they need again, in an incident whose failure the lab's director has injected. */
import { type Need, STABLE_MS, allStable, unmet } from '../labs/needs.ts'
import { type GraderContext, type Interval, type Verdict, fail } from '../src/grading/index.ts'

/** The first period since the failure in which all of these needs were met; null if there was none. */
export function firstMet({ history, now }: GraderContext, all: readonly Need[]): Interval | null {
  const from = history.faults().find(({ by }) => by === 'schedule')?.ms
  if (from === undefined) return null
  const found = allStable(history, all, { from, to: now() })
  return found.seen === 'yes' ? found.value : null
}

/** Names only the first symptom, because the later ones would lead to the cause. */
export function notMet({ history, now }: GraderContext, all: readonly Need[]): Verdict {
  const isEarly = now() - (history.readyMs ?? 0) < STABLE_MS
  const [first] = isEarly ? all : unmet(all, now())
  const goal = `Everything must work for ${STABLE_MS / 1000} s without a break.`
  return first
    ? fail(first.code, `At the moment, ${first.symptom}. ${goal}`)
    : fail('not-stable-yet', goal)
}

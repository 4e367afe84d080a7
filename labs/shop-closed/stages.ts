/** The stages of a test, as the director's notes mark them, and what customers may expect in each. */
import {
  type Finding,
  type History,
  type Interval,
  type TestRecord,
  type Timeline,
  clip,
  downtime,
  isAtMost,
} from '../../src/grading/index.ts'
import { shopAnswers } from './health.ts'
import { FORGIVEN_MS, REACTION_MS } from './limits.ts'

/** Topics of the notes that begin the later stages. A test that has failed leaves out the stages that remain. */
export const HANG = 'test-hang'
export const REPAIR = 'test-repair'

export interface Stage {
  readonly code: 'shop-down' | 'dead-still-asked' | 'down-at-repair'
  readonly served: Finding<unknown>
}

/** Whether the customers were served in each stage, until `to`. */
export function stagesOf(history: History, test: TestRecord, to: number): Stage[] {
  const [[hang], [repair]] = [test.notes(HANG), test.notes(REPAIR)]
  const shop = shopAnswers(history)
  const served = (from = to, until = to) =>
    mostlyHeld(shop, { from: Math.min(from, until), to: until })
  return [
    { code: 'shop-down', served: served(test.window.from, hang?.ms) },
    { code: 'dead-still-asked', served: served(hang && hang.ms + REACTION_MS, repair?.ms) },
    { code: 'down-at-repair', served: served(repair?.ms) },
  ]
}

/** Whether the fact held in all of `window`, except for the few seconds that a test forgives. */
export function mostlyHeld({ holding, gaps }: Timeline, window: Interval): Finding<unknown> {
  const [gap = window] = clip(gaps, window)
  return isAtMost(downtime(holding, window, gaps), FORGIVEN_MS, gap)
}

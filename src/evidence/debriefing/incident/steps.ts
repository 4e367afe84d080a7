/** Numbers what the learner has done to the cluster, and gives each command what was observed right after it. */
import { type Attempt, linesOf } from '../attempt.ts'
import { type Change, changeWords } from '../change.ts'
import { FOLLOWS_MS } from '../limits.ts'

export interface Step {
  readonly number: number
  readonly change: Change
  /** The changes of files, API objects and processes that followed it, and came before the next step. */
  readonly effects: Change[]
}

export function stepsOf(attempt: Attempt, changes: readonly Change[]): Step[] {
  // Without recorded commands, as in earlier releases, the observed changes are the best account of the learner's work.
  const hasCommands = linesOf(attempt, 'typed').length > 0
  const steps: Step[] = []
  for (const change of changes) {
    const { by, form, ms } = change
    const last = steps.at(-1)
    // An editor may be open for long before it saves the file.
    const follows =
      last?.change.form === 'command' && (form === 'file' || ms - last.change.ms <= FOLLOWS_MS)
    if (by !== 'learner' && by !== 'unknown') continue
    if (follows && form !== 'command') last.effects.push(change)
    else if (by === 'learner' || !hasCommands)
      steps.push({ number: steps.length + 1, change, effects: [] })
  }
  return steps
}

/** Such as ``Ran on lb-1: `vi haproxy.cfg` → Edited: /etc/haproxy/haproxy.cfg on lb-1``. */
export function stepWords({ change, effects }: Step, words = changeWords(change)): string {
  return effects.length > 0 ? `${words} → ${effects.map(changeWords).join('; ')}` : words
}

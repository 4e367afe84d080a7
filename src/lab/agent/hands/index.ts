/**
 * What people do to a lab by hand: in terminals, through `halab exec`, and with faults from outside. It is recorded for
 * the debriefing, and anything but watching ends a running test.
 */
import type { Cluster } from '../../engines/types.ts'
import type { ShellEvents } from '../../terminal/index.ts'
import type { Observation } from '../../../wire/lab/evidence.ts'
import type { Waking } from '../../../wire/lab/incident.ts'
import { type FileWatch, watchFiles } from './file-changes.ts'
import { LIMITS } from './limits.ts'
import { endsWithRead, isLogin, onlyReads } from './only-reads.ts'

export interface Hands {
  /** Call this when the lab has become ready, so that the files of the set-up are not taken for the learner's. */
  begin(): void
  /** Follows one terminal, or one program of `halab exec`. `seat` is the member of a team who uses it. */
  at(node: string, via: 'terminal' | 'exec', seat?: number): ShellEvents
  /** Something was changed from outside the lab. */
  acted(text: string): void
}

export interface HandsLab {
  readonly recordsSteps: boolean
  record(observation: Observation): void
  /** Ends the running test, if there is one. */
  wake(waking: Waking): void
  /** Undefined unless the lab is ready. */
  cluster(): Pick<Cluster, 'nodes'> | undefined
}

export function createHands(lab: HandsLab): Hands {
  let steps: { readonly files: FileWatch; left: number } | undefined
  const acted = (text: string): void => lab.wake({ why: 'by-hand', text })

  function record(linesOf: (files: FileWatch) => readonly Observation[]): void {
    if (!steps || steps.left <= 0 || !lab.cluster()) return
    const lines = linesOf(steps.files)
    steps.left -= Math.max(1, lines.length)
    for (const line of lines) lab.record(line)
  }

  return {
    acted,
    begin() {
      const nodes = lab.recordsSteps && lab.cluster()?.nodes
      steps = nodes ? { files: watchFiles(nodes), left: LIMITS.steps } : undefined
    },
    at(first, via, seat) {
      /** The command that is running, unless it only reads. */
      let running: string | undefined = 'a shell without a prompt'
      let mayInterrupt = false
      let enteredAt = performance.now()
      return {
        entered(line, host = first) {
          const reads = onlyReads(line) || (via === 'terminal' && isLogin(line))
          mayInterrupt = endsWithRead(line)
          const text = shown(line)
          const node = lab.cluster()?.nodes.has(host) ? host : first
          running = reads ? undefined : quoted(text)
          record(() => [
            { kind: 'typed', node, text, ...(reads && { reads }), ...(seat && { seat }) },
          ])
          enteredAt = performance.now()
          if (running) acted(running)
        },
        keys(isInterrupt) {
          if (running && !(isInterrupt && mayInterrupt)) acted(`input for ${running}`)
        },
        ended() {
          if (running) record((files) => files.changes(performance.now() - enteredAt))
          running = undefined
        },
      }
    },
  }
}

/** As in a shell's history, a blank in front keeps a line private. */
const shown = (line: string): string =>
  line.startsWith(' ') ? '' : line.replace(/[^\P{C}\n]/gu, '').slice(0, LIMITS.recordedChars)

/** For a verdict, which has room for the beginning of one line. */
function quoted(text: string): string {
  const [start = ''] = /^.{0,80}/.exec(text) ?? []
  if (start === '') return 'a command that was not shown'
  return `\`${start.replaceAll('`', "'")}${start === text ? '' : ' …'}\``
}

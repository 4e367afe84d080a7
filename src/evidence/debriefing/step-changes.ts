/** Finds the commands that the learner has entered to change something, and the files that they have changed. */
import { type Attempt, linesOf } from './attempt.ts'
import type { Change } from './change.ts'
import { COMMAND_CHARS } from './limits.ts'

const FILE_WORDS = { created: 'Created', changed: 'Edited', deleted: 'Deleted' } as const

export function stepChanges(attempt: Attempt): Change[] {
  const commands = linesOf(attempt, 'typed')
    .filter(({ reads }) => !reads)
    .map(({ ms, n, node, text, seat }): Change => {
      const said = { what: `Ran on ${node}`, subject: commandWords(text), form: 'command' } as const
      return { ms, line: n, by: 'learner', ...said, ...(seat && { seat }) }
    })
  const files = linesOf(attempt, 'file').map(({ ms, n, node, path, event, agoMs }): Change => {
    return {
      ms: ms - (agoMs ?? 0),
      line: n,
      by: 'unknown',
      what: FILE_WORDS[event],
      subject: `${path} on ${node}`,
      form: 'file',
    }
  })
  return [...commands, ...files]
}

/** The command as code on one line. A long one keeps both ends, because a pipeline acts at its end. */
export function commandWords(text: string, chars = COMMAND_CHARS): string {
  const line = text.replaceAll('`', "'").replaceAll(/\s*\n\s*/g, ' ⏎ ')
  if (line === '') return 'a command that was not recorded'
  const ends = `${line.slice(0, chars / 2)} … ${line.slice(-chars / 2)}`
  return `\`${line.length > chars ? ends : line}\``
}

/** Compares the result of a block with what its fence expects. Pure. */
import type { BlockOutcome } from '../../site/run-block.ts'
import type { Typed } from './lesson-shell.ts'

/** Returns what is wrong, or null if everything is as expected. */
export function problemWith(
  { expect, until, exit, timeoutSeconds }: BlockOutcome,
  { end, output, status, failures }: Typed,
  limitMs: number,
): string | null {
  if (end === 'gone') return 'the terminal closed while it was running'
  if (end === 'timeout') {
    const wanted = until ? `its output does not match until=${until.source}` : 'it is still running'
    const advice = timeoutSeconds === null && !until ? '; does it need until="…" or timeout=?' : ''
    return `after ${limitMs / 1000} s: ${wanted}${advice}`
  }
  if (until && !until.test(output)) return `its output does not match until=${until.source}`
  // After Ctrl-C, the exit status does not say whether the command was successful.
  const problem =
    end === 'interrupted' || exit === 'any' ? null : statusProblem(status, failures, exit)
  if (problem) return problem
  if (expect && !expect.test(output)) return `its output does not match expect=${expect.source}`
  return null
}

function statusProblem(
  status: number | null,
  failures: readonly number[],
  exit: number,
): string | null {
  const [early] = failures
  if (early !== undefined) return `a command before the last one exited with ${early}`
  return status === exit ? null : `exited ${status ?? 'without a status'}, expected ${exit}`
}

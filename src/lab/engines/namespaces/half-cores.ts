/**
 * A spare boots on half of the cores, so that the cluster in use keeps the others for itself. A lower priority would do
 * the same, but a process without privileges could not raise its priority again.
 */
import { coreMaskHere } from '../../../lib/resources.ts'
import { run } from './command.ts'

/** Keeps every second core of a mask. Of an odd number of cores, the smaller half is kept, unless it would be empty. */
export function halfOf(mask: bigint): bigint {
  const cores = Array.from(mask.toString(2), (_, index) => 1n << BigInt(index)).filter(
    (core) => mask & core,
  )
  return cores.reduce((half, core, index) => (index % 2 ? half | core : half), 0n) || mask
}

/** Returns the prefix for a command that has to run on half of the cores, with all its children. */
export const onHalfOfCores = (): readonly string[] => [
  'taskset',
  halfOf(coreMaskHere()).toString(16),
]

/** A process may end before its turn, and that is no error. */
const EACH = 'for pid; do taskset -ap "$0" "$pid" >/dev/null || ! [ -e "/proc/$pid" ] || exit; done'

/** The processes must be stopped, so that they start no thread or child in the meantime. */
export async function allowAllCores(pids: readonly number[]): Promise<void> {
  await run('sh', ['-c', EACH, coreMaskHere().toString(16), ...pids.map(String)])
}

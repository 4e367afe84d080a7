/** Runs a command in namespaces like those of a lab, for the doctor's checks. */
import type { Machine } from './machine.ts'
import { NO_ROOT_IDS, rootLabIds } from './root-ids.ts'
import { unshareProgram } from './unshare.ts'

const MOUNT_THEN_RUN = ['sh', '-c', 'mount -t tmpfs halab /tmp && exec "$@"', 'sh']

/**
 * Takes the steps of `enter.sh`, and returns the problem, or null. Root first mounts in a namespace of its own, which
 * needs CAP_SYS_ADMIN, and then changes to an unprivileged uid.
 */
export async function tryInLab(machine: Machine, argv: readonly string[]): Promise<string | null> {
  const unshare = unshareProgram(machine.exists)
  const inLab = [
    ...[unshare, '--user', '--map-root-user', '--net', '--mount', '--pid'],
    ...['--fork', '--kill-child', '--mount-proc', ...argv],
  ]
  if (!machine.isRoot) return machine.problemOf(inLab)
  const ids = await rootLabIds(machine)
  if (!ids) return NO_ROOT_IDS.message
  return machine.problemOf([
    ...[unshare, '--mount', '--propagation', 'private', ...MOUNT_THEN_RUN],
    ...['setpriv', `--reuid=${ids.first}`, `--regid=${ids.first}`, '--clear-groups', '--'],
    ...inLab,
  ])
}

/** Tries only to create the namespaces, and to mount in them. */
export const tryNamespaces = (machine: Machine): Promise<string | null> =>
  tryInLab(machine, [...MOUNT_THEN_RUN, 'true'])

/** Says whether the labs of a class get their limits for memory and CPU, for `halab doctor` and `halab class open`. */
import { manualPage } from '../../../lib/manual.ts'
import {
  checkInotifyForClass,
  thisMachine,
  type Check,
  type Machine,
} from '../../../install/toolchain/index.ts'
import { tryGroup, type GroupLimits } from './control-group.ts'
import { LAB_LIMITS } from './limits.ts'

const MEMORY_BYTES = LAB_LIMITS.inClass.memoryBytes ?? 0
const DELEGATED = 'systemd-run --user --scope -p Delegate=yes halab serve'

/** The limits depend on the control group of this process, so a server has to check them itself. */
export async function diagnoseLimits(seats?: number): Promise<readonly Check[]> {
  const machine = thisMachine()
  if (machine.platform !== 'linux') return []
  const limits = limitsCheck(await tryGroup(MEMORY_BYTES), machine)
  if (seats === undefined) return [limits]
  return [limits, { id: 'class-inotify', ...(await checkInotifyForClass(machine, seats)) }]
}

/** This check never fails, because a class also works without limits. */
export function limitsCheck(
  { version, memory, cpu }: GroupLimits,
  { container, isRoot }: Pick<Machine, 'container' | 'isRoot'>,
): Check {
  const note = (message: string, hint: string | null) => ({
    id: 'class-limits',
    ok: true,
    message,
    hint,
  })
  if (memory && cpu)
    return note(
      `Each lab of a class has at most ${MEMORY_BYTES / 2 ** 30} GiB of memory, and an equal share of the CPU`,
      null,
    )
  const unlimited = [!memory && 'memory', !cpu && 'CPU time'].filter(Boolean).join(' and ')
  const found = `One lab of a class can take ${unlimited} away from the others`
  if (container)
    return note(
      `${found}, because all share the limits of the container`,
      'For a limit on each lab, run the server outside a container, or use --engine pods.',
    )
  if (version === 1)
    return note(
      `${found}, because this machine has cgroup v1`,
      `A memory limit needs cgroup v2: start the machine with the kernel option systemd.unified_cgroup_hierarchy=1.${cpu ? '' : ' With cgroup v1, only root can share out the CPU.'}`,
    )
  if (memory || cpu || isRoot)
    return note(
      `${found}, because halab’s control group lacks a controller`,
      `Run the server as a system service with Delegate=yes; ${manualPage('service')} has the unit. If that does not help, the kernel has turned the controller off.`,
    )
  return note(
    `${found}, because no control group is delegated to halab`,
    `Start the server with \`${DELEGATED}\`, or as a service with Delegate=yes; ${manualPage('service')} has the unit.`,
  )
}

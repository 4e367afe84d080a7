/**
 * Checks whether the kernel allows an ordinary user to do everything that labs need. Each check tries the operation
 * itself; settings are read only to explain a failure.
 */
import { failed, fine, TIMED_OUT, wrong, type Finding } from './finding.ts'
import { tryInLab, tryNamespaces } from './lab-probe.ts'
import { readSetting, type Machine } from './machine.ts'
import { NO_ROOT_IDS } from './root-ids.ts'
import { installHint, missingPackages } from './system-packages.ts'

export const APPARMOR_SETTING = 'kernel.apparmor_restrict_unprivileged_userns'

/** Settings that forbid unprivileged user namespaces when they have this value. */
export const FORBIDDING = [
  { name: 'kernel.unprivileged_userns_clone', value: '0', fixedValue: '1' },
  { name: 'user.max_user_namespaces', value: '0', fixedValue: '15000' },
  { name: APPARMOR_SETTING, value: '1', fixedValue: '0' },
] as const

const OWN_CONTAINER = '`docker compose up` or `npm start -- --container`'
const CONTAINER_OPTIONS =
  '--user 1000 --security-opt seccomp=unconfined --security-opt systempaths=unconfined --security-opt apparmor=unconfined'

function containerHint({ container }: Machine): string {
  if (container === 'halab')
    return `Start the container with ${OWN_CONTAINER}, which give it these options: ${CONTAINER_OPTIONS}`
  return `${container ? 'Use' : 'If halab runs in a container, use'} halab’s own container, with ${OWN_CONTAINER}. Another container needs these options of Docker: ${CONTAINER_OPTIONS}`
}

export async function checkNamespaces(machine: Machine): Promise<Finding> {
  const problem = await tryNamespaces(machine)
  if (problem === null) return fine('Ordinary users can create namespaces')
  if (problem === NO_ROOT_IDS.message) return wrong(problem, NO_ROOT_IDS.hint)
  const setting = problem === TIMED_OUT.message ? undefined : await forbiddingSetting(machine)
  if (!setting)
    return failed('A lab’s namespaces cannot be created', problem, containerHint(machine))
  const { name, value, fixedValue } = setting
  return wrong(
    `User namespaces are forbidden: ${name} is ${value}`,
    machine.container
      ? `On the machine that runs this container: sudo sysctl -w ${name}=${fixedValue}   (it lasts until the next reboot). ${containerHint(machine)}`
      : `\`halab setup\` allows them${name === APPARMOR_SETTING ? ' with an AppArmor profile' : ''}. It shows each change first.`,
  )
}

/** The first setting that forbids user namespaces on this machine, with the value that allows them. */
export async function forbiddingSetting(
  machine: Machine,
): Promise<(typeof FORBIDDING)[number] | undefined> {
  for (const setting of FORBIDDING)
    if ((await readSetting(machine, setting.name)) === setting.value) return setting
  return undefined
}

/** Whether AppArmor takes all capabilities from the programs that bubblewrap starts, as newer versions of Ubuntu do. */
export async function confinesBubblewrap({ exists, read }: Machine): Promise<boolean> {
  const isOn = (await read('/sys/module/apparmor/parameters/enabled'))?.trim() === 'Y'
  const profile = 'bwrap-userns-restrict'
  return (
    isOn && exists(`/etc/apparmor.d/${profile}`) && !exists(`/etc/apparmor.d/disable/${profile}`)
  )
}

/**
 * Explains a failed probe, if one of the packages `names` is missing or namespaces do not work. Returns null if the
 * reason is another one.
 */
export async function untriable(machine: Machine, ...names: string[]): Promise<Finding | null> {
  const missing = missingPackages(['lab'], machine.exists).find(({ name }) => names.includes(name))
  if (missing)
    return wrong(
      `Not checked, because ${missing.name} is not installed`,
      installHint([missing], machine.exists),
    )
  const problem = await tryNamespaces(machine)
  if (problem === null) return null
  if (problem === TIMED_OUT.message) return wrong(problem, TIMED_OUT.hint)
  return wrong(
    'Not checked, because user namespaces do not work here',
    'First solve the problem that the check user-namespaces reports.',
  )
}

const NODE = [
  ...['bwrap', '--unshare-user', '--unshare-net', '--unshare-pid', '--unshare-uts'],
  ...['--unshare-ipc', '--uid', '0', '--gid', '0', '--cap-add', 'ALL', '--die-with-parent'],
  ...['--ro-bind', '/', '/', '--proc', '/proc', '--dev', '/dev'],
  ...['--clearenv', '--perms', '1777', '--tmpfs', '/tmp', '--as-pid-1'],
]
/** Root on a node needs its capabilities to create the namespaces of a Pod. */
const POD = ['unshare', '--net', '--uts', '--mount', 'true']

export async function checkBubblewrap(machine: Machine): Promise<Finding> {
  const problem = await tryInLab(machine, [...NODE, ...POD])
  if (problem === null) return fine('bubblewrap can create nodes inside a lab')
  const untried = await untriable(machine, 'bubblewrap')
  if (untried) return untried
  if (/unknown option/i.test(problem))
    return wrong(
      `This bubblewrap is too old: ${problem}`,
      'Labs need bubblewrap 0.5 or newer: Debian 12 and Ubuntu 22.04 have it.',
    )
  const hint = (await confinesBubblewrap(machine))
    ? 'AppArmor confines bubblewrap on this machine. `halab setup` adds a profile for labs.'
    : containerHint(machine)
  return failed('bubblewrap cannot create a node here', problem, hint)
}

export async function checkLinks(machine: Machine): Promise<Finding> {
  const script =
    'ip link add h0 type veth peer name h1 && ip link add br0 type bridge && ip link set h0 master br0'
  const problem = await tryInLab(machine, ['sh', '-c', script])
  if (problem === null) return fine('Nodes can be linked by veth and a bridge')
  const hint = 'The kernel modules veth and bridge are needed: sudo modprobe -a veth bridge'
  return (await untriable(machine, 'iproute2')) ?? failed('Nodes cannot be linked', problem, hint)
}

export async function checkDevices(machine: Machine): Promise<Finding> {
  const absent = ['/dev/ptmx', '/dev/null', '/dev/urandom'].filter((path) => !machine.exists(path))
  if (absent.length === 0) return fine('Terminals can be opened')
  return wrong(
    `${absent.join(', ')} is missing, so no terminal can be opened`,
    'In a container or a chroot, mount devpts on /dev/pts and link /dev/ptmx to it.',
  )
}

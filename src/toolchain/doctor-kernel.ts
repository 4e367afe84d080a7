/**
 * Checks whether the kernel allows an ordinary user to do everything that labs need. Each check tries the operation
 * itself; settings are read only to explain a failure.
 */
import { fine, wrong, type Finding } from './finding.ts'
import type { Machine } from './machine.ts'
import { NO_ROOT_IDS, rootLabIds } from './root-ids.ts'
import { installCommand, missingPackages } from './system-packages.ts'

const IN_A_LAB = [
  'unshare',
  '--user',
  '--map-root-user',
  '--net',
  '--mount',
  '--pid',
  '--fork',
  '--mount-proc',
]

/** Settings that forbid unprivileged user namespaces when they have this value. */
const FORBIDDING = [
  { name: 'kernel.unprivileged_userns_clone', value: '0', fixedValue: '1' },
  { name: 'user.max_user_namespaces', value: '0', fixedValue: '15000' },
  { name: 'kernel.apparmor_restrict_unprivileged_userns', value: '1', fixedValue: '0' },
] as const

const CONTAINER_HINT =
  'If halab runs in a container, start that container with more rights: with Docker, use --security-opt seccomp=unconfined --security-opt systempaths=unconfined.'

/** If halab runs as root, its labs still run under unprivileged uids, so the checks use one of these, too. */
export async function tryInLab(machine: Machine, argv: readonly string[]): Promise<string | null> {
  if (!machine.isRoot) return machine.problemOf([...IN_A_LAB, ...argv])
  const ids = await rootLabIds(machine)
  if (!ids) return NO_ROOT_IDS.message
  const asLab = ['setpriv', `--reuid=${ids.first}`, `--regid=${ids.first}`, '--clear-groups', '--']
  return machine.problemOf([...asLab, ...IN_A_LAB, ...argv])
}

export async function checkNamespaces(machine: Machine): Promise<Finding> {
  const problem = await tryInLab(machine, ['true'])
  if (problem === null) return fine('Ordinary users can create namespaces')
  if (problem === NO_ROOT_IDS.message) return wrong(problem, NO_ROOT_IDS.hint)
  const setting = await forbiddingSetting(machine)
  if (!setting) return wrong(`User namespaces do not work here: ${problem}`, CONTAINER_HINT)
  const { name, value, fixedValue } = setting
  return wrong(
    `User namespaces are forbidden: ${name} is ${value}`,
    `sudo sysctl -w ${name}=${fixedValue}   (to keep it: echo ${name}=${fixedValue} | sudo tee /etc/sysctl.d/60-halab.conf)`,
  )
}

/** The first setting that forbids user namespaces on this machine, with the value that allows them. */
export async function forbiddingSetting(
  machine: Machine,
): Promise<(typeof FORBIDDING)[number] | undefined> {
  for (const setting of FORBIDDING) {
    const found = await machine.read(`/proc/sys/${setting.name.replaceAll('.', '/')}`)
    if (found?.trim() === setting.value) return setting
  }
  return undefined
}

/**
 * Returns a finding if a check cannot be carried out, because its program is missing or namespaces do not work. Returns
 * null if it can.
 */
export async function untriable(machine: Machine, name?: string): Promise<Finding | null> {
  const missing = missingPackages(['lab'], machine.exists).filter((each) => each.name === name)
  if (missing.length > 0)
    return wrong(
      `Not checked, because ${name} is not installed`,
      installCommand(missing, machine.exists),
    )
  return (await tryInLab(machine, ['true'])) === null
    ? null
    : wrong(
        'Not checked, because user namespaces do not work here',
        'First solve the problem that the check user-namespaces reports.',
      )
}

export async function checkBubblewrap(machine: Machine): Promise<Finding> {
  const untried = await untriable(machine, 'bubblewrap')
  if (untried) return untried
  const isolation = [
    '--unshare-user',
    '--unshare-net',
    '--unshare-pid',
    '--unshare-uts',
    '--unshare-ipc',
  ]
  const problem = await tryInLab(machine, [
    'bwrap',
    ...isolation,
    ...['--uid', '0', '--gid', '0', '--cap-add', 'ALL', '--die-with-parent'],
    ...['--ro-bind', '/', '/', '--proc', '/proc', '--dev', '/dev'],
    ...['--clearenv', '--perms', '1777', '--tmpfs', '/tmp', '--as-pid-1', 'true'],
  ])
  if (problem === null) return fine('bubblewrap can create nodes inside a lab')
  if (/unknown option/i.test(problem))
    return wrong(
      `This bubblewrap is too old: ${problem}`,
      'Labs need bubblewrap 0.5 or newer: Debian 12 and Ubuntu 22.04 have it.',
    )
  return wrong(`bubblewrap cannot create a node here: ${problem}`, CONTAINER_HINT)
}

export async function checkLinks(machine: Machine): Promise<Finding> {
  const untried = await untriable(machine)
  if (untried) return untried
  const script =
    'ip link add h0 type veth peer name h1 && ip link add br0 type bridge && ip link set h0 master br0'
  const problem = await tryInLab(machine, ['sh', '-c', script])
  if (problem === null) return fine('Nodes can be linked by veth and a bridge')
  return wrong(
    `Nodes cannot be linked: ${problem}`,
    'The kernel modules veth and bridge are needed: sudo modprobe -a veth bridge',
  )
}

export async function checkFilter(machine: Machine): Promise<Finding> {
  const untried = await untriable(machine, 'nftables')
  if (untried) return untried
  const problem = await tryInLab(machine, ['nft', 'add', 'table', 'inet', 'halab'])
  if (problem !== null) {
    return wrong(
      `nftables does not work in a lab's network: ${problem}`,
      'The kernel module nf_tables (or a kernel with it) is needed: sudo modprobe nf_tables',
    )
  }
  const ofBridges = await tryInLab(machine, ['nft', 'add', 'table', 'bridge', 'halab'])
  if (ofBridges === null) return fine('Links can be cut with nftables')
  return fine(
    `Nodes can be cut off as a whole, but not from each other: ${ofBridges}`,
    'Labs that disconnect nodes from each other (partitioned-leader) need a kernel with nf_tables for bridges, which WSL does not have.',
  )
}

export async function checkDevices(machine: Machine): Promise<Finding> {
  const absent = ['/dev/ptmx', '/dev/null', '/dev/urandom'].filter((path) => !machine.exists(path))
  if (absent.length === 0) return fine('Terminals can be opened')
  return wrong(
    `${absent.join(', ')} is missing, so no terminal can be opened`,
    'In a container or a chroot, mount devpts on /dev/pts and link /dev/ptmx to it.',
  )
}

/**
 * Users for labs if an ordinary user runs halab. Each lab then runs under one of the uids that /etc/subuid gives this
 * user, so that a process that escapes from its lab can reach neither other labs nor the user's files.
 */
import { manualPage } from '../../lib/manual.ts'
import { checkoutDir } from '../../lib/paths.ts'
import { distributionOf } from './distribution.ts'
import { failed, fine, wrong, type Finding } from './finding.ts'
import { LAB_IDS } from './limits.ts'
import type { Machine } from './machine.ts'
import { NO_ROOT_IDS, rootLabIds } from './root-ids.ts'
import { installCommand, missingPackages } from './system-packages.ts'
import { unshareProgram } from './unshare.ts'

/** A uid and a gid of this machine that belong to no account. */
export interface LabIds {
  readonly uid: number
  readonly gid: number
}

interface Range {
  readonly first: number
  readonly count: number
}

type Account = Machine['account']

/** Returns all ranges of /etc/subuid or /etc/subgid, or those of one account. A line is `name-or-uid:first:count`. */
function rangesIn(text: string | null, of?: Account): Range[] {
  return (text ?? '').split('\n').flatMap((line) => {
    const [owner, first, count] = line.trim().split(':')
    if (!owner || !(Number(first) > 0) || !(Number(count) > 0)) return []
    const isTheirs = !of || owner === of.name || owner === String(of.uid)
    return isTheirs ? [{ first: Number(first), count: Number(count) }] : []
  })
}

const subordinates = (machine: Machine) =>
  Promise.all(['/etc/subuid', '/etc/subgid'].map((path) => machine.read(path)))

/**
 * Returns the ids that labs of this user may have; none if the user's ranges are missing or too small. Only the upper
 * half of each range is used, because rootless containers of the same user begin at the start.
 */
export async function labIds(machine: Machine): Promise<readonly LabIds[]> {
  const [uids, gids] = (await subordinates(machine)).map((text) =>
    rangesIn(text, machine.account).find(({ count }) => count >= LAB_IDS.least),
  )
  if (!uids || !gids) return []
  const half = Math.floor(Math.min(uids.count, gids.count) / 2)
  return Array.from({ length: half }, (_, i) => ({
    uid: uids.first + half + i,
    gid: gids.first + half + i,
  }))
}

/** Returns why labs of this user cannot have users of their own, with a hint; `ok` if they can. */
export async function checkLabUsers(machine: Machine): Promise<Finding> {
  if (machine.isRoot)
    return (await rootLabIds(machine))
      ? fine('Each lab runs under a user of its own')
      : wrong(NO_ROOT_IDS.message, NO_ROOT_IDS.hint)
  const missing = missingPackages(['class'], machine.exists)
  const [ids] = await labIds(machine)
  if (!ids || missing.length > 0) {
    const lacks = [
      ...(ids
        ? []
        : [`${machine.account.name} has no ids for them in /etc/subuid and /etc/subgid`]),
      ...missing.map(({ name }) => `the package ${name} is not installed`),
    ]
    return wrong(
      `Labs cannot have users of their own: ${lacks.join(', and ')}`,
      missing.length > 0 && !distributionOf(machine.exists)
        ? `First ${installCommand(missing, machine.exists)}, then run \`halab setup --class\`.`
        : '`halab setup --class` adds what is missing. It shows each change first.',
    )
  }
  if (machine.isClosed())
    return wrong(
      'Labs cannot have users of their own, because only you can read halab’s files',
      `chmod -R go+rX ${checkoutDir}`,
    )
  const unshare = unshareProgram(machine.exists)
  const problem = await machine.problemOf([
    ...[unshare, '--user', '--map-root-user', '--mount'],
    ...[`--map-users=${ids.uid},1,1`, `--map-groups=${ids.gid},1,1`],
    ...['setpriv', '--reuid=1', '--regid=1', '--clear-groups', '--inh-caps=-all'],
    ...[unshare, '--user', '--map-root-user', 'true'],
  ])
  if (problem === null) return fine('Each lab runs under a user of its own')
  return failed('Labs cannot have users of their own', problem, await mappingHint(machine, problem))
}

async function mappingHint({ container, read }: Machine, problem: string): Promise<string> {
  if (container === 'halab')
    return 'The container needs two more capabilities: docker compose -f compose.yaml -f deploy/compose.class.yaml up. Without Compose, it gets them when `halab grade`, or `serve` with --lan or HALAB_PUBLIC_ORIGIN, is started while no other command or lab runs.'
  if (/unrecognized option/.test(problem))
    return 'util-linux 2.38 or newer is needed: Debian 12 and Ubuntu 24.04 have it.'
  if (!/new[ug]idmap/.test(problem))
    return 'First solve the problem that `halab doctor` reports under user-namespaces.'
  if (/^NoNewPrivs:\s+1$/m.test((await read('/proc/self/status')) ?? ''))
    return 'newuidmap cannot get its rights. Start halab without NoNewPrivileges= (systemd) or no-new-privileges (Docker).'
  return container
    ? `In a container, newuidmap needs capabilities of its own. Use halab’s container, which has them: see ${manualPage('container')}.`
    : 'newuidmap and newgidmap must have the set-uid bit or the capabilities with which their package installs them. Install that package again.'
}

/** A range of ids for labs behind all ranges that exist, as usermod reads it: `100000-165535`. */
export async function freeIdRange(machine: Machine): Promise<string> {
  const taken = (await subordinates(machine)).flatMap((text) => rangesIn(text))
  const first = Math.max(LAB_IDS.first, ...taken.map((range) => range.first + range.count))
  return `${first}-${first + LAB_IDS.count - 1}`
}

/** Runs the drills: waits for `lab start`, damages one node, and covers the map until the learner has found it. */
import { type Director, type StartReply, actingAt, listed } from '../../src/grading/index.ts'
import {
  BACKUP,
  CONTROL_PLANES,
  type Cause,
  type Failure,
  PROGRAMS,
  type Part,
  WORKERS,
  drawFailures,
} from './failures.ts'
import { notWorking } from './health.ts'
import { MANIFEST_NOTICED_SECONDS } from './limits.ts'

/** Topic of the note that says when a drill began, and on which node. */
export const DRILL_BEGAN = 'drill'
/** Linux keeps only this many characters of the name of a process. */
const PROCESS_NAME_CHARS = 15

export async function direct(director: Director): Promise<void> {
  for (const failure of drawFailures(director.seed)) {
    const { number } = failure
    do await director.untilStart(() => reply(director, number))
    while (!(await begin(director, failure)))
    await director.until('the diagnosis or the repair', () =>
      Promise.resolve(director.passed(`what-${number}`) || director.passed(`repair-${number}`)),
    )
    director.uncover()
  }
}

/** A drill begins only in a cluster that works, so that it has exactly one failure. */
function reply(director: Director, number: number): StartReply {
  if (number > 1 && !director.passed(`repair-${number - 1}`)) {
    return { refuse: `drill ${number - 1} is not over. Repair its failure first` }
  }
  const missing = notWorking(director.history, director.now())
  if (missing.length > 0) {
    return { refuse: `a drill needs a healthy cluster. Wait for, or repair: ${listed(missing)}` }
  }
  return { accept: `Drill ${number} of 6 has begun: one part of the cluster is failing. Find it.` }
}

/** Returns false if the learner has prevented the failure, for example by powering its node off at the same moment. */
async function begin(director: Director, failure: Failure): Promise<boolean> {
  const { number } = failure
  director.cover(
    `Drill ${number}: find the failure with commands. The map and the timeline return when you have named it or repaired it.`,
  )
  const sinceMs = director.now()
  try {
    const node = victim(director, failure)
    await damage(director, node, failure)
    director.note(DRILL_BEGAN, `Drill ${number} begins`, { number, node, sinceMs })
    return true
  } catch {
    // After a reset this call throws, too, which ends the drills.
    director.note('drill-prevented', `Drill ${number} could not begin. Run lab start again`)
    director.uncover()
    return false
  }
}

/** The node that fails: the active one if the part has standbys, and otherwise one that the seed draws. */
function victim(director: Director, { part }: Failure): string {
  const { history } = director
  const drawn = director.pick(`node ${part}`, part === 'worker' ? WORKERS : CONTROL_PLANES)
  if (part === 'scheduler' || part === 'controller-manager') {
    return actingAt(history, PROGRAMS[part], director.now())?.run?.node ?? drawn
  }
  if (part !== 'balancer') return drawn
  const claims = new Map(history.claims().map(({ node, held }) => [node, held]))
  return claims.get('lb-1') === false ? 'lb-2' : 'lb-1'
}

/** Damages the file, and then ends the program, which cannot start again. A worker restarts as a whole. */
async function damage(director: Director, node: string, { part, cause }: Failure): Promise<void> {
  const lines = part === 'worker' ? damageOf(cause) : withCrash(part, damageOf(cause))
  // The script is not on the command line, because the evidence shows that.
  await director.exec(node, ['sh', '-e'], { input: lines.join('\n') })
  if (part !== 'worker') return
  await director.fault({ fault: 'power-off', target: node })
  await director.fault({ fault: 'power-on', target: node })
}

/**
 * Adds the crash of the part's program to a script. A leader is killed at once, so that it cannot release its lease. A
 * server is killed only after the kubelet has had time to read the changed manifest. Otherwise the kubelet would start
 * it again from the old manifest, and that process could take 30 s to stop.
 */
function withCrash(part: Part, script: readonly string[]): string[] {
  return [
    `pids=$(pgrep -x ${PROGRAMS[part].slice(0, PROCESS_NAME_CHARS)}) || true`,
    ...script,
    ...(part === 'api-server' || part === 'etcd' ? [`sleep ${MANIFEST_NOTICED_SECONDS}`] : []),
    'kill -KILL $pids || true',
  ]
}

function damageOf({ file, misspelt }: Cause): string[] {
  if (!misspelt) return [`rm -f ${file}`]
  // The text comes from the backup, because the learner may have removed the setting from the file.
  return [
    `text=$(tar -xPOf ${BACKUP} ${file})`,
    `printf '%s\\n' "$text" | sed 's/\\b${misspelt.right}\\b/${misspelt.wrong}/' >${file}`,
  ]
}

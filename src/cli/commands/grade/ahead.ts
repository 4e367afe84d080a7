/**
 * Labs that boot before their submission's turn. Such a lab waits before its set-up, so its set-up, its scheduled faults
 * and the times of its tasks begin only when a submission takes it.
 */
import { cpus } from 'node:os'
import { markClaimed } from '../../../lab/engines/claimed.ts'
import { setPriority, tryGroup } from '../../../lab/engines/namespaces/control-group.ts'
import { labBytesOfMany, ROOM_LIMITS, roomFor } from '../../../lab/engines/room.ts'
import { runFolder } from '../../../lab/engines/runs.ts'
import { HalabError } from '../../../lib/errors.ts'
import { coresHere, idleCoresReader, memoryHere } from '../../../lib/resources.ts'
import { GRADE_LIMITS, type LabAhead } from '../../../grading/submissions/index.ts'
import type { AgentClient } from '../../../wire/agent-client.ts'
import { WAITING_STAGE } from '../../../wire/lab.ts'
import { type Labs, launchLab, whenReady } from './labs.ts'

export interface Machine {
  readonly cores: number
  readonly freeBytes: number
  /** Whether a lab can be given a low priority, with which it gets little CPU time while other labs need it. */
  readonly hasPriorities: boolean
}

const BOOTING = new Set(['booting', 'usable'])

export async function machineHere(): Promise<Machine> {
  const cores = coresHere()
  // A priority does not help below a CPU quota: when a boot has used the quota up, all labs have to wait.
  const hasPriorities = cores >= cpus().length && (await tryGroup(GRADE_LIMITS.jobBytes)).cpu
  return { cores, freeBytes: memoryHere().freeBytes, hasPriorities }
}

/** How many labs may be ahead of `jobs` submissions. They get only the memory and the cores that these cannot need. */
export function mostAhead(jobs: number, { cores, freeBytes, hasPriorities }: Machine): number {
  const byMemory = (freeBytes - jobs * GRADE_LIMITS.jobBytes) / labBytesOfMany()
  const byCores = hasPriorities ? jobs : (cores - jobs) / ROOM_LIMITS.coresPerBoot
  return Math.max(0, Math.floor(Math.min(jobs, byMemory, byCores)))
}

/** Returns a function that says whether another lab can boot, with the CPU that was idle since its last call. */
export function roomReader(): (booting: number) => boolean {
  const idleCores = idleCoresReader()
  return (booting) =>
    idleCores() >= ROOM_LIMITS.idleCores &&
    roomFor(labBytesOfMany(), { ...memoryHere(), cores: coresHere(), booting }) === 'free'
}

export function startAhead(labs: Labs, { hasPriorities }: Machine, signal: AbortSignal): LabAhead {
  const over = new AbortController()
  const untilOver = AbortSignal.any([signal, over.signal])
  const how = { waitsForClaim: true, lowPriority: hasPriorities }
  const launched = launchLab(labs, how, untilOver)
  const raise = async (name: string) => {
    if (hasPriorities) await setPriority(runFolder(name), 'normal')
  }
  let isBooting = true
  void launched
    .then(({ agent }) => untilBooted(agent, untilOver))
    .catch(() => undefined)
    .finally(() => (isBooting = false))
  return {
    get isBooting() {
      return isBooting
    },
    async take() {
      const lab = await launched
      await using onFailure = new AsyncDisposableStack()
      onFailure.use(lab.held)
      await raise(lab.name)
      const inTime = AbortSignal.timeout(GRADE_LIMITS.answerMs)
      await requireUnharmed(lab.agent, AbortSignal.any([signal, inTime]))
      markClaimed(runFolder(lab.name))
      onFailure.move()
      return await whenReady(lab, signal)
    },
    async [Symbol.asyncDispose]() {
      over.abort()
      const lab = await launched.catch(() => undefined)
      if (!lab) return
      await using _held = lab.held
      // On a busy machine, a lab with the low priority would be slow to end.
      await raise(lab.name).catch(() => undefined)
    },
  }
}

/** Resolves when the lab waits for its claim, is ready, has failed, or has ended. */
async function untilBooted(agent: AgentClient, signal: AbortSignal): Promise<void> {
  for await (const line of agent.evidence({ follow: true, kind: 'lab', signal }))
    if (line.kind === 'lab' && (line.stage === WAITING_STAGE || !BOOTING.has(line.state))) return
}

/**
 * Throws if a program of the control plane or of a node has ended. With too little CPU time, a leader loses its Lease
 * and exits, and the kubelet would then be slower to restart it for the submission.
 */
async function requireUnharmed(agent: AgentClient, signal: AbortSignal): Promise<void> {
  for await (const line of agent.evidence({ kind: 'process', signal }))
    if (line.kind === 'process' && line.event === 'exit' && !line.component.startsWith('pod/'))
      throw new HalabError('lab-harmed', `${line.component} on ${line.node} has ended`)
  signal.throwIfAborted()
}

/**
 * Measures how much memory a paused lab of a class gives back, and how long it then needs to continue. The peer is the
 * same lab outside a class, which stays in memory. The machine must already have swap. Exits with 1 if the lab keeps
 * most of its memory, or if a leader changes.
 *
 *   npm run bench -- swap
 */
import { duration } from '../src/lib/duration.ts'
import { SWAP_LIMITS } from '../src/lab/engines/namespaces/swap/limits.ts'
import { meminfo } from '../src/lab/engines/namespaces/swap/meminfo.ts'
import { pause } from '../src/lib/polling.ts'
import { interruption } from './interruption.ts'
import { leaderChanges } from './leader-changes.ts'
import { ownLabs, type OwnLabs } from './own-labs.ts'
import { printTable } from './print-table.ts'
import { processTree, pssBytes } from './process-tree.ts'
import { startInClass } from './start-in-class.ts'
import { megabytes } from './units.ts'

const LAB = 'failover-timing'
/** How long a lab is paused, and how long it is watched afterwards. A Lease expires within this time. */
const WAIT_MS = 25_000

interface Pause {
  readonly name: string
  readonly runningBytes: number
  readonly pausedBytes: number
  readonly swappedBytes: number
  readonly resumeMs: number
  readonly newLeaders: number
}

const signal = interruption()
try {
  if (meminfo().freeSwap >= SWAP_LIMITS.freeSwapBytes) await compare()
  else console.log('not measured: too little swap is free. `halab doctor` shows how to add some.')
} catch (error) {
  if (!signal.aborted) throw error
}

async function compare(): Promise<void> {
  await using own = await ownLabs()
  own.saveMemory()
  Object.assign(process.env, own.env)
  await own.halabUntil(signal, 'up', LAB, '--name', 'in-memory')
  const peer = await measureAndEnd(own, 'in-memory')
  await startInClass(LAB, 'in-swap', signal)
  const lab = await measureAndEnd(own, 'in-swap')
  printTable(
    ['lab', 'running (PSS)', 'paused (PSS)', 'moved to swap', 'continues after', 'leader changes'],
    ...[peer, lab].map((each) => [
      each.name,
      ...[each.runningBytes, each.pausedBytes, each.swappedBytes].map(megabytes),
      `${duration(each.resumeMs)}, ${(each.resumeMs / peer.resumeMs).toFixed(1)} ×`,
      String(each.newLeaders),
    ]),
  )
  if (lab.pausedBytes > lab.runningBytes / 2 || lab.newLeaders > 0) process.exitCode = 1
}

async function measureAndEnd(own: OwnLabs, name: string): Promise<Pause> {
  console.error(`pausing and resuming the lab ${name}, for a minute`)
  const pids = await processTree(`HALAB_L_RUN=${own.env.HALAB_RUNTIME}/${name}`)
  const runningBytes = await pssBytes(pids)
  const { freeSwap } = meminfo()
  await own.agent(name).post('/v1/pause', {}, signal)
  await pause(WAIT_MS, signal)
  const pausedBytes = await pssBytes(pids)
  const swappedBytes = freeSwap - meminfo().freeSwap
  const began = performance.now()
  await own.agent(name).post('/v1/resume', {}, signal)
  const resumeMs = performance.now() - began
  await pause(WAIT_MS, signal)
  const { leases, etcd } = await leaderChanges(name, 'paused')
  await own.halab('down', name)
  return { name, runningBytes, pausedBytes, swappedBytes, resumeMs, newLeaders: leases + etcd }
}

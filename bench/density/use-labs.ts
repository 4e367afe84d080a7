/** Uses all running labs at the same time, and measures what their learners would notice. */
import { cpus } from 'node:os'
import { leaderChanges } from '../leader-changes.ts'
import { echoes } from '../learner.ts'
import type { OwnLabs } from '../own-labs.ts'
import { median, quantile } from '../quantile.ts'

export interface Use {
  /** Time from a key to its echo, at the 95th percentile of all keys in all labs. */
  readonly echoMs: number
  /** Time that `kubectl get nodes` takes in the oldest lab. */
  readonly kubectlMs: number
  /** In all labs together, since each became ready. */
  readonly leaderChanges: number
  /** How busy the machine's processors were during the typing, from 0 to 1. */
  readonly busy: number
}

/** Prints three times, in seconds. The shell in the lab measures them, so the start of `halab exec` does not count. */
const TIME_KUBECTL =
  'TIMEFORMAT=%R; for n in 1 2 3; do { time kubectl get nodes >/dev/null 2>&3 || exit; } 3>&2 2>&1; done'

/** Throws if a terminal or kubectl fails. */
export async function useLabs(
  own: OwnLabs,
  names: readonly string[],
  signal: AbortSignal,
): Promise<Use> {
  const agents = names.map((name) => own.agent(name))
  const before = processorMs()
  const times = await Promise.all(agents.map((agent) => echoes(agent, signal)))
  const after = processorMs()
  const inOldest = ['exec', names[0] ?? '', 'workstation', '--']
  const seconds = await own.halabUntil(signal, ...inOldest, 'bash', '-c', TIME_KUBECTL)
  const changes = await Promise.all(names.map((name) => leaderChanges(name)))
  return {
    echoMs: quantile(times.flat(), 0.95),
    kubectlMs: 1000 * median(seconds.trim().split('\n').map(Number)),
    leaderChanges: changes.reduce((sum, { leases, etcd }) => sum + leases + etcd, 0),
    busy: 1 - (after.idle - before.idle) / (after.all - before.all),
  }
}

function processorMs(): { readonly idle: number; readonly all: number } {
  let [idle, all] = [0, 0]
  for (const { times } of cpus()) {
    idle += times.idle
    all += times.idle + times.user + times.nice + times.sys + times.irq
  }
  return { idle, all }
}

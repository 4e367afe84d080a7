/**
 * Finds the processes of Knative's controller in the evidence, and the leases that they held. Each Pod has one process,
 * and each reconciler has its own election.
 */
import { type History, type Holding, type Run, lostPower, runAt } from '../../src/grading/index.ts'

export const NAMESPACE = 'knative-serving'
/**
 * Prefix of the leases of the Deployment `controller`; those of the webhook and the autoscalers have other prefixes.
 */
export const CONTROLLER_LEASES = 'controller.'
/** Number of leases: one for each reconciler of the controller, as Knative's own tests count them. */
export const RECONCILERS = 9
const CONTROLLER_PROCESS = /^pod\/knative-serving\/(controller-[^/]+)\/controller$/
/** A controller exits at most this long after it has released its leases, in ms, because it still sends its metrics. */
const EXIT_AFTER_RELEASE_MS = 10_000

/** A period in which one identity held a lease, and the process of that identity. */
export interface Turn {
  readonly lease: string
  readonly holding: Holding
  /** Null if the holder is not a process of the controller, such as a name written by hand. */
  readonly run: Run | null
}

/** A controller that held leases when its process exited. */
export interface EndedController {
  readonly pod: string
  readonly run: Run
  readonly how: 'kill' | 'release' | 'power' | 'other'
  /** When the controller stopped leading, in ms: at its exit, or at the first release of a lease before that. */
  readonly ms: number
  /** The leases that the controller held. */
  readonly lost: readonly Turn[]
  /** The turns of the new holders, for all leases that another identity has taken over and renewed. */
  readonly taken: readonly Turn[]
  /** Other controller Pods that were Ready when this controller stopped leading. */
  readonly standbys: readonly string[]
}

/** The controller's processes since the lab became ready, from all its Pods. */
export function controllerRuns(history: History): { readonly pod: string; readonly run: Run }[] {
  return history.processes().flatMap((run) => {
    const pod = CONTROLLER_PROCESS.exec(run.component)?.[1]
    return pod === undefined ? [] : [{ pod, run }]
  })
}

/** The turns of all leases of the controller: one list for each lease, oldest first. */
export function controllerTurns(history: History): Turn[][] {
  const runs = controllerRuns(history)
  return history
    .leaseNames(NAMESPACE)
    .filter((name) => name.startsWith(CONTROLLER_LEASES))
    .map((lease) =>
      history.leases(lease, { namespace: NAMESPACE }).map((holding) => {
        const own = runs.filter(({ pod }) => pod === holding.node).map(({ run }) => run)
        return { lease, holding, run: runAt(own, holding.acquiredMs) ?? null }
      }),
    )
}

/** Controllers that ended while they held leases, oldest first. */
export function endedControllers(history: History): EndedController[] {
  const turns = controllerTurns(history)
  return controllerRuns(history)
    .flatMap(({ pod, run }): EndedController[] => {
      if (run.exitMs === null || run.exitMs < (history.readyMs ?? Infinity)) return []
      const exitMs = run.exitMs
      const lost = turns.flatMap((of) =>
        of.filter((turn) => turn.run === run && heldAt(turn, exitMs)),
      )
      if (lost.length === 0) return []
      const how = endOf(history, run, lost)
      const ms =
        how === 'release'
          ? Math.min(...lost.map(({ holding }) => holding.untilMs ?? exitMs))
          : exitMs
      const taken = lost.flatMap((turn) => successor(turns, turn) ?? [])
      return [{ pod, run, how, ms, lost, taken, standbys: readyAt(history, ms, pod) }]
    })
    .sort((a, b) => a.ms - b.ms)
}

/** Whether the controller still held the lease when it exited, or had just released it. */
function heldAt({ holding: { untilMs, endedBy } }: Turn, exitMs: number): boolean {
  if (untilMs === null || untilMs >= exitMs) return true
  return endedBy === 'released' && exitMs - untilMs <= EXIT_AFTER_RELEASE_MS
}

function endOf(history: History, run: Run, lost: readonly Turn[]): EndedController['how'] {
  if (lostPower(history, run)) return 'power'
  if (run.signal === 'SIGKILL') return run.by === 'kubelet' ? 'other' : 'kill'
  return lost.every(({ holding }) => holding.endedBy === 'released') ? 'release' : 'other'
}

function successor(turns: readonly Turn[][], { lease, holding }: Turn): Turn | undefined {
  const of = turns.find(([first]) => first?.lease === lease) ?? []
  const at = of.findIndex((turn) => turn.holding === holding)
  return of
    .slice(at + 1)
    .find(
      (next) =>
        next.run !== null &&
        next.holding.firstRenewalMs !== null &&
        next.holding.identity !== holding.identity,
    )
}

function readyAt(history: History, ms: number, except: string): string[] {
  return history
    .pods({ namespace: NAMESPACE, owner: 'ReplicaSet/controller-' })
    .filter(
      ({ name, readySpans }) =>
        name !== except && readySpans.some(({ from, to }) => from <= ms && ms < to),
    )
    .map(({ name }) => name)
}

/**
 * How long it took until all leases of the ended controller had a new holder, in ms; `Infinity` while a lease has none.
 */
export function tookMs({ ms, lost, taken }: EndedController): number {
  if (taken.length < lost.length) return Infinity
  return Math.max(...taken.map(({ holding }) => holding.acquiredMs)) - ms
}

/** The leases of a killed controller that were deleted or released, so that no standby had to wait for their expiry. */
export function freedEarly({ how, lost }: EndedController): Turn[] {
  if (how !== 'kill') return []
  return lost.filter(({ holding: { endedBy } }) => endedBy === 'deleted' || endedBy === 'released')
}

export function linesOf(turns: readonly Turn[]): number[] {
  return [
    ...new Set(
      turns.flatMap(({ holding, run }) => [...holding.evidence, ...(run?.evidence ?? [])]),
    ),
  ].sort((a, b) => a - b)
}

/** Checks that a Pod which was lost with its worker is not replaced while there is no control plane. */
import {
  type GraderContext,
  type History,
  type Interval,
  type Run,
  type Verdict,
  unobservable,
  complement,
  fail,
  lengthOf,
  pass,
  powerKept,
  seconds,
} from '../../src/grading/index.ts'
import {
  APP,
  CONTROL_PLANE,
  type Damage,
  WEB,
  damages,
  isWorker,
  podOf,
  workerOutages,
} from './scene.ts'

/** How long the Pod of the lost worker must stay without a replacement, in ms. */
const MISSING_MS = 20_000

export function lostPodMissing(context: GraderContext): Verdict {
  const { history } = context
  const now = context.now()
  const found = damages(history)
  for (const { worker, plane } of found) {
    const both = { from: worker.from, to: Math.min(worker.to, plane.to, now) }
    // Leaves out the time in which the lab was paused, because nothing could have been replaced then.
    const seen = complement(history.gaps('processes'), both)
    if (!seen.some((part) => lengthOf(part) >= MISSING_MS)) continue
    if (newcomers(history, { worker, plane }).length > 0) continue
    return pass(
      `${worker.node} and ${CONTROL_PLANE} were off together for ${seconds(lengthOf(both))} s. No new web Pod started in that time.${toldByUsers(history, both)}`,
      [...plane.evidence, ...worker.evidence],
    )
  }
  const blind = unobservable(context, ['processes'])
  if (blind) return blind
  const last = found.at(-1)
  if (last) {
    const { worker, plane } = last
    const to = Math.min(worker.to, plane.to)
    const [started] = newcomers(history, last)
    if (started) {
      const message = `${podOf(started)} was started on ${started.node} while ${worker.node} and ${CONTROL_PLANE} were off. With no control plane, it must have been started by hand.`
      return fail('started-by-hand', message, started.evidence)
    }
    const lasted = seconds(Math.min(to, now) - worker.from)
    const evidence = [...plane.evidence, ...worker.evidence]
    return to === Infinity
      ? fail(
          'not-long-enough',
          `${worker.node} and ${CONTROL_PLANE} have been off together for ${lasted} s. Leave both off for ${seconds(MISSING_MS)} s.`,
          evidence,
        )
      : fail(
          'back-too-soon',
          `${worker.node} and ${CONTROL_PLANE} were off together for only ${lasted} s. Leave both off for ${seconds(MISSING_MS)} s.`,
          evidence,
        )
  }
  const early = workerOutages(history).at(-1)
  return early
    ? fail(
        'control-plane-on',
        `${early.node} lost power while ${CONTROL_PLANE} was on. Power off ${CONTROL_PLANE} first, then a worker.`,
        early.evidence,
      )
    : powerKept(
        history,
        'no-worker-lost',
        isWorker,
        `No worker has lost power yet. Power one off while ${CONTROL_PLANE} is off.`,
      )
}

/** Says how the loss affected the application's users; empty if too little was observed. */
function toldByUsers(history: History, window: Interval): string {
  const inside = history.app(APP).filter(({ from, to }) => from < window.to && to > window.from)
  return inside.some(({ ok }) => ok) && inside.some(({ ok }) => !ok)
    ? ' The Service kept routing to the lost Pod, so some requests failed.'
    : ''
}

/** Web servers that were started while both machines were off, in Pods that had not run before. */
function newcomers(history: History, { worker, plane }: Damage): Run[] {
  const runs = history.processes({ since: 'boot' }).filter(({ component }) => WEB.test(component))
  const known = new Set(
    runs.filter(({ startMs }) => (startMs ?? 0) < worker.from).map(({ component }) => component),
  )
  const to = Math.min(worker.to, plane.to)
  return runs.filter(({ component, startMs }) => !known.has(component) && (startMs ?? 0) < to)
}

/** Checks that the kubelet restarts a container that exits while there is no control plane. */
import {
  type FaultSpan,
  type GraderContext,
  type History,
  type Run,
  type Verdict,
  unobservable,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { CONTROL_PLANE, WEB, controlPlaneOutages, podOf, workerOutages } from './scene.ts'

/** Processes of the application that exited, unless their machine lost power or their kubelet ended them. */
function crashes(history: History): (Run & { readonly exitMs: number })[] {
  const from = history.readyMs ?? Infinity
  return history
    .processes()
    .filter(
      (run): run is Run & { readonly exitMs: number } =>
        WEB.test(run.component) &&
        run.exitMs !== null &&
        run.exitMs >= from &&
        run.by !== 'power' &&
        run.by !== 'kubelet',
    )
}

export function crashRestarted(context: GraderContext): Verdict {
  const { history } = context
  const off = controlPlaneOutages(history)
  const found = crashes(history).map((run) => {
    const outage = off.find(({ from, to }) => run.exitMs > from && run.exitMs < to)
    const next = history
      .processes({ node: run.node, component: run.component })
      .find(({ startMs }) => startMs !== null && startMs >= run.exitMs)
    return { run, outage, next }
  })
  for (const { run, outage, next } of found) {
    if (!outage || next?.startMs == null || next.startMs >= outage.to) continue
    return pass(
      `The web server in ${podOf(run)} on ${run.node} exited. The kubelet restarted it ${seconds(next.startMs - run.exitMs)} s later, without an API server.`,
      [...outage.evidence, ...run.evidence, ...next.evidence],
    )
  }
  const blind = unobservable(context, ['processes'])
  if (blind) return blind
  const last = found.at(-1)
  const lost = workerOutages(history).at(-1)
  if (lost && lost.from > (last?.run.exitMs ?? 0)) {
    return fail(
      'worker-lost',
      `${lost.node} lost power, so everything on it stopped. Crash only one web server, and leave its worker running.`,
      lost.evidence,
    )
  }
  return last
    ? notRestarted(last)
    : fail('nothing-crashed', 'No web server has crashed yet. Crash one while cp-1 is off.')
}

function notRestarted({
  run,
  outage,
  next,
}: {
  readonly run: Run
  readonly outage: FaultSpan | undefined
  readonly next: Run | undefined
}): Verdict {
  const who = `The web server in ${podOf(run)} on ${run.node} exited`
  if (!outage) {
    return fail(
      'control-plane-on',
      `${who}, but ${CONTROL_PLANE} was on at the time. Crash one while ${CONTROL_PLANE} is off.`,
      run.evidence,
    )
  }
  return next
    ? fail(
        'back-with-help',
        `${who}, but did not restart until ${CONTROL_PLANE} was back.`,
        run.evidence,
      )
    : fail('not-back-yet', `${who} and has not been restarted yet.`, run.evidence)
}

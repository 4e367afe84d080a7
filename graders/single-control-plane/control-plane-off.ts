/** Checks that the application keeps answering after the control plane was lost. */
import {
  type Fault,
  type FaultSpan,
  type GraderContext,
  type History,
  type Run,
  type Verdict,
  appUp,
  unobservable,
  fail,
  holdsFor,
  judge,
  lengthOf,
  pass,
  powerKept,
  seconds,
  soFar,
} from '../../src/grading/index.ts'
import { APP, CONTROL_PLANE, controlPlaneOutages, isWorker } from './scene.ts'

/** How long the application must answer without a control plane, in ms. */
const ANSWERS_MS = 15_000
/** How long the latest probe results may be missing, in ms: equal results are written only every 5 s. */
const TOLD_LATE_MS = 6_000

export function controlPlaneOff(context: GraderContext): Verdict {
  const { history } = context
  const now = context.now()
  const off = controlPlaneOutages(history)
  const answers = appUp(history, APP)
  const writes = history.api('lb', 'write').filter(({ ok }) => !ok)
  for (const outage of off) {
    const window = soFar(answers, { from: outage.from, to: Math.min(outage.to, now) })
    const verdict = judge(
      holdsFor(answers.holding, ANSWERS_MS, window, answers.gaps, history.pauses()),
      {
        yes: (held) => {
          const failed = writes.filter(({ from, to }) => from < held.to && to > held.from)
          return pass(
            `${CONTROL_PLANE} was off and no write reached the API, but the application served every request for ${seconds(lengthOf(held))} s.`,
            [
              ...outage.evidence,
              ...answers.evidence(held),
              ...failed.flatMap(({ evidence }) => evidence),
            ],
          )
        },
        no: () => notSeen(context, outage),
      },
    )
    if (verdict.status !== 'fail' || outage === off.at(-1)) return verdict
  }
  return unobservable(context, ['processes', `app/${APP}`]) ?? somethingElse(history)
}

function notSeen(context: GraderContext, outage: FaultSpan): Verdict {
  const { history } = context
  const now = context.now()
  const lasted = Math.min(outage.to, now) - outage.from
  const answers = history.app(APP)
  const failing = answers.slice(answers.findLastIndex(({ ok }) => ok) + 1).at(0)
  if (failing && (answers.at(-1)?.to ?? 0) > outage.from && outage.to === Infinity) {
    return fail(
      'app-failed',
      `${CONTROL_PLANE} is off, and requests to the application have been failing for ${seconds(now - failing.from)} s (${failing.reason}). Every request must succeed for ${seconds(ANSWERS_MS)} s.`,
      [...outage.evidence, ...failing.evidence],
    )
  }
  if (outage.to === Infinity || (lasted >= ANSWERS_MS && now - outage.to < TOLD_LATE_MS)) {
    return fail(
      'not-long-enough',
      `${CONTROL_PLANE} has been off for ${seconds(lasted)} s. The application must serve requests without it for ${seconds(ANSWERS_MS)} s.`,
      outage.evidence,
    )
  }
  return fail(
    'back-too-soon',
    `${CONTROL_PLANE} came back after ${seconds(lasted)} s. The application must serve requests without it for ${seconds(ANSWERS_MS)} s.`,
    outage.evidence,
  )
}

/** The verdict if the control plane kept its power. It names the latest fault that happened instead. */
function somethingElse(history: History): Verdict {
  const last = history.faults().findLast(({ phase }) => phase === 'begin')
  const ended = history
    .processes({ node: CONTROL_PLANE, component: 'kube-apiserver' })
    .findLast(({ exitMs }) => exitMs !== null)
  if (ended?.exitMs != null && ended.exitMs >= (last?.ms ?? 0)) return onlyTheApiServer(ended)
  if (last) return otherFault(history, last, ended)
  return fail('still-on', `${CONTROL_PLANE} has been on since the lab became ready. Power it off.`)
}

function onlyTheApiServer(run: Run): Verdict {
  return fail(
    'only-the-api-server',
    `kube-apiserver on ${CONTROL_PLANE} exited, but the rest of the node kept running. Power off the whole node.`,
    run.evidence,
  )
}

function otherFault(
  history: History,
  { fault, target, evidence }: Fault,
  ended: Run | undefined,
): Verdict {
  const [node = '', component] = target.split('/')
  if (node === CONTROL_PLANE && component !== undefined && ended) return onlyTheApiServer(ended)
  if (node === CONTROL_PLANE && component === undefined) {
    const nothing = `${CONTROL_PLANE} is still on. Power it off.`
    return powerKept(history, 'not-powered-off', (each) => each === CONTROL_PLANE, nothing)
  }
  return isWorker(node) && fault === 'power-off'
    ? fail(
        'worker-off',
        `You powered off ${node}, which is a worker. Power off ${CONTROL_PLANE} instead.`,
        evidence,
      )
    : fail('still-on', `${CONTROL_PLANE} has been on since the lab became ready. Power it off.`)
}

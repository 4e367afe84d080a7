/** Judges the test in which cp-1 loses power, and what the application's users saw until its end. */
import type { Step } from '../../labs/one-to-three/director.ts'
import { APP, FIRST, SURVIVORS, WORKER } from '../../labs/one-to-three/facts.ts'
import { APP_OUTAGE_MS, CLIENT_MS } from '../../labs/one-to-three/limits.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  appUp,
  fail,
  judgeLastTest,
  listed,
  longestGap,
  pass,
  seconds,
  testsOf,
} from '../../src/grading/index.ts'
import { inOriginalCluster } from './original.ts'

const WAITED = `${CLIENT_MS / 1000} s`

const FAILURES: Readonly<Record<Step, (nodes: string) => Verdict>> = {
  writes: () =>
    fail('writes-stopped', `Without ${FIRST}, writes through the load balancer kept failing.`),
  kubectl: () =>
    fail(
      'kubectl-failed',
      `Without ${FIRST}, the API accepted writes, but your kubectl failed for ${WAITED}. Check your kubeconfig.`,
    ),
  kubelet: () =>
    fail(
      'pod-not-started',
      `Without ${FIRST}, ${WORKER} did not start a new Pod within ${WAITED}. Check which server its kubelet uses.`,
    ),
  controllers: () =>
    fail(
      'no-controllers',
      `Without ${FIRST}, the new Pod was never added to its Service. Check the other controller managers.`,
    ),
  traffic: (nodes) =>
    fail(
      'no-traffic',
      `Without ${FIRST}, the new Pod became a ready endpoint, but for ${WAITED} its Service did not answer on ${nodes}. Check which server kube-proxy uses.`,
    ),
}

export const lastTest = judgeLastTest({
  sources: ['processes'],
  untested: inOriginalCluster(() =>
    fail('not-tested', 'The test has not run yet. Run lab start once all three nodes have joined.'),
  ),
  judge: (context, test) => inOriginalCluster(() => testResult(test))(context),
})

function testResult({ findings }: TestRecord): Verdict {
  const failure = Object.entries(FAILURES).find(([step]) => step === findings['failed'])
  return (
    failure?.[1](String(findings['nodes'])) ??
    pass(
      `Without ${FIRST}, kubectl worked, ${WORKER} started a new Pod, and its Service answered on ${listed(SURVIVORS)}.`,
    )
  )
}

export async function appServed(context: GraderContext): Promise<Verdict> {
  const { history, now } = context
  const last = testsOf(history).at(-1)
  // The findings alone do not show a pass: every step also succeeds if a script powers cp-1 on again.
  const passed = (await lastTest.check(context)).status === 'pass' ? last : undefined
  const window = { from: history.readyMs ?? 0, to: passed?.window.to ?? now() }
  const app = appUp(history, APP.name)
  // Only the outage that was observed counts, so that a pause of the lab does not cost this task.
  const outageMs = longestGap(app.holding, window, app.gaps).atLeast
  if (outageMs > APP_OUTAGE_MS)
    return fail(
      'app-interrupted',
      `The application did not answer for ${seconds(outageMs)} s. Run lab reset, and keep its Pod on ${WORKER} running.`,
      app.evidence(window),
    )
  return passed
    ? pass(
        `The application served until the end of the test. Its longest interruption was ${seconds(outageMs)} s.`,
        passed.evidence,
      )
    : fail('not-finished', 'The application has kept serving so far. Now pass the test.')
}

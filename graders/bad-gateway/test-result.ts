/**
 * Judges a test. Until the lost worker is NotReady, its replicas still get their share of the lookups, whatever the
 * learner has done. So any answer counts in that time, and only afterwards must everything work.
 */
import { recovery } from '../../labs/bad-gateway/health.ts'
import { LOOKUPS, LOOKUPS_FORGIVEN, RECOVERY_MS } from '../../labs/bad-gateway/limits.ts'
import { CONTROL_PLANE } from '../../labs/bad-gateway/scene.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  allStable,
  fail,
  judge,
  pass,
  seconds,
} from '../../src/grading/index.ts'

export function testResult({ history }: GraderContext, test: TestRecord): Verdict {
  if (test.findings.onControlPlane) {
    return fail(
      'on-control-plane',
      `When the DNS Pods were replaced, one landed on ${CONTROL_PLANE}, which a managed cluster does not allow. Remove the toleration that lets it run there.`,
    )
  }
  const worker = String(test.strikes[0]?.values.worker)
  const count = (name: string): number => Number(test.findings[name] ?? 0)
  const loss = `${worker} lost power with ${count('lost')} of ${count('lost') + count('left')} ready DNS Pods on it`
  if (count('atOnce') === 0) {
    return fail(
      'dns-lost',
      `After the DNS Pods had been replaced, ${loss}. None of ${LOOKUPS} lookups was answered. Make sure that new DNS Pods cannot all land on one node.`,
    )
  }
  if (count('atEnd') < LOOKUPS - LOOKUPS_FORGIVEN) {
    return fail(
      'dns-flaky',
      `${loss}. At the end of the test, only ${count('atEnd')} of ${LOOKUPS} lookups were answered. Check that the kube-dns Service drops Pods that are not ready.`,
    )
  }
  return judge(allStable(history, recovery(history, worker), test.window), {
    no: () =>
      fail(
        'shop-down',
        `DNS survived the loss of ${worker}, but the shop did not recover within ${RECOVERY_MS / 1000} s. The catalog Service has a new address now. Make sure that the shop finds it by name, and that both run on both workers.`,
      ),
    yes: ({ from }) =>
      pass(
        `${loss}. Right afterwards, ${count('atOnce')} of ${LOOKUPS} lookups were answered. After ${seconds(from - test.window.from)} s, the node was NotReady, and DNS and the shop worked again.`,
      ),
  })
}

/** Judges a test's last release: the faulty agent must run, be limited, and hold up no other client. */
import { mostlyServed } from '../../labs/kubectl-hangs/health.ts'
import { isUnlimited } from '../../labs/kubectl-hangs/seats.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  counted,
  fail,
  judge,
  pass,
} from '../../src/grading/index.ts'

export function testPassed(context: GraderContext, { findings, strikes }: TestRecord): Verdict {
  const agent = String(strikes.at(-1)?.values.agent)
  if (!findings.ran) {
    return fail(
      'agent-kept-out',
      `The test installed a faulty release of ${agent}, but its Pods did not stay running on every worker, or a node failed. The cluster must keep working while they run.`,
    )
  }
  const window = { from: Number(findings.fromMs), to: Number(findings.untilMs) }
  return judge(mostlyServed(context, window), {
    yes: () => judgeFindings(agent, findings),
    no: () =>
      fail(
        'locked-out',
        `A faulty release of ${agent} came with its own FlowSchema and sent ${findings.sent} concurrent requests to each API server. An administrator’s writes through lb-1 were slow again, or failed.`,
      ),
  })
}

function judgeFindings(agent: string, values: TestRecord['findings']): Verdict {
  const [sent, executed] = [Number(values.sent), Number(values.executed)]
  if (values.heldUp) {
    return fail(
      'others-wait',
      `Administrators were served while a faulty release of ${agent} ran, but ${values.heldUp} had to wait behind it.`,
    )
  }
  if (isUnlimited(executed, sent)) {
    return fail(
      'no-limit',
      `No client had to wait, but nothing limits ${agent}: an API server ran its ${sent} requests concurrently. Expensive requests would overload that server.`,
    )
  }
  if (executed === 0) {
    return fail(
      'agent-kept-out',
      `No client had to wait, but ${agent} got no requests through, so it cannot do its job.`,
    )
  }
  return pass(
    `A faulty release of ${agent} sent ${sent} concurrent requests to each API server and got at most ${counted(executed, 'seat')}. All other clients were served in time.`,
  )
}

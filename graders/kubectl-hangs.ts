/** Grades the incident by its results. Until the outage is over, no verdict says more than its symptoms. */
import { servedLately } from '../labs/kubectl-hangs/health.ts'
import { PATIENCE_MS, STABLE_MS } from '../labs/kubectl-hangs/limits.ts'
import { AGENTS_NOTE, loadOn } from '../labs/kubectl-hangs/load.ts'
import {
  AGENTS,
  CONTROL_PLANES,
  LEVELS,
  SYSTEM_LEVELS,
  culpritOf,
} from '../labs/kubectl-hangs/scene.ts'
import { floodOf, isUnlimited } from '../labs/kubectl-hangs/seats.ts'
import {
  type GraderContext,
  type Verdict,
  defineIncidentGrader,
  fail,
  judgeAnswer,
  oneNamed,
  pass,
  testsOf,
  unanswered,
  userWriteLatency,
  userWritesUp,
} from '../src/grading/index.ts'
import { testPassed } from './kubectl-hangs/test-result.ts'

const GOAL = `Each write must succeed within ${PATIENCE_MS / 1000} s, for ${STABLE_MS / 1000} s without a break.`

export const grader = defineIncidentGrader({
  lab: 'kubectl-hangs',
  sources: ['api/lb/user-write'],
  tasks: { serve: outageEnded, cause, 'no-shortcut': nothingSwitchedOff },
  test: { task: 'again', judge: testPassed },
})

function outageEnded(context: GraderContext): Verdict {
  const served = servedLately(context)
  return served
    ? pass(
        'An administrator’s writes are fast again.',
        userWritesUp(context.history).evidence(served),
      )
    : writesSlow(context)
}

function writesSlow({ history, now }: GraderContext): Verdict {
  const recent = { from: Math.max(history.readyMs ?? 0, now() - STABLE_MS), to: now() }
  const isSeen = userWriteLatency(history, recent).worst.atLeast > PATIENCE_MS
  const seen = 'An administrator’s writes through lb-1 have been slow or failing. '
  return fail('writes-slow', (isSeen ? seen : '') + GOAL)
}

function cause(context: GraderContext): Promise<Verdict> {
  const agents = AGENTS.map(({ namespace, name }) => {
    const pods = context.history.pods({ namespace, owner: `DaemonSet/${name}`, since: 'boot' })
    return [name, [name, namespace, ...pods.map((pod) => pod.name)]] as const
  })
  const others = {
    etcd: ['etcd'],
    balancer: ['haproxy', 'lb-1', 'load balancer'],
    dns: ['dns', 'coredns'],
  }
  const help = 'Name the workload or component that caused the outage, as kubectl get shows it.'
  const read = oneNamed<string>({ ...Object.fromEntries(agents), ...others }, help)
  return judgeAnswer(context, 'cause', read, ({ said }) =>
    said === culpritOf(context.seed).name
      ? pass('That is right.')
      : fail(
          'wrong-answer',
          'The outage did not come from there. Name the root cause, not a symptom.',
        ),
  )
}

async function nothingSwitchedOff(context: GraderContext): Promise<Verdict> {
  const served = servedLately(context)
  if (!served) return writesSlow(context)
  // A test suspends the flood of the outage, although its Pods keep running.
  if ((testsOf(context.history).at(-1)?.window.to ?? 0) > served.from)
    return fail(
      'not-stable-yet',
      `This task is checked again ${STABLE_MS / 1000} s after the test has ended.`,
    )
  const note = context.history.notes(AGENTS_NOTE).at(-1)
  if (note?.values.idle) {
    return fail(
      'agent-idle',
      `Before the outage, three agents ran on every worker. These are now missing a Pod or their permissions: ${note.values.idle}. Restore them.`,
      note.evidence,
    )
  }
  if (note && note.ms > served.from)
    return fail('not-stable-yet', `The agents have only just started working again. ${GOAL}`)
  return (
    (await uncontainedFlood(context)) ??
    pass('Writes are fast, and all three agents are running on every worker.')
  )
}

/** The faulty release may keep running, but only with a limit, and not in the seats of other clients. */
async function uncontainedFlood(context: GraderContext): Promise<Verdict | undefined> {
  const sent = Math.max(...CONTROL_PLANES.map((node) => loadOn(context.history, node)?.amount ?? 0))
  if (sent === 0) return undefined
  const flood = await floodOf(context, sent).catch(() => undefined)
  if (!flood) return unanswered({ reason: 'an API server did not answer' })
  // Requests that were queued before a new FlowSchema stay in their old level for a while.
  const isExempt = flood.levels.includes('exempt')
  if (isExempt || isUnlimited(flood.executed, sent))
    return fail(
      'no-limit',
      'Writes are fast, but the faulty release is still flooding the API servers with no limit. Roll it back or limit it.',
    )
  const shared = [...LEVELS, ...Object.keys(SYSTEM_LEVELS)].find((level) =>
    flood.levels.includes(level),
  )
  if (!shared) return undefined
  return fail(
    'others-wait',
    `Your writes are fast, but the faulty release is flooding the priority level ${shared}, which other clients need. Roll it back, or give it a level of its own.`,
  )
}

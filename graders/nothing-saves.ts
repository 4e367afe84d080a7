/** Grades the incident by its results. Until the outage is over, no verdict says more than its symptoms. */
import { WORKERS, drawIncident } from '../labs/nothing-saves/draw.ts'
import { lostLeader, needs, needsAndRule, recovery } from '../labs/nothing-saves/health.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  allStable,
  defineIncidentGrader,
  fail,
  firstMet,
  judge,
  judgeAnswer,
  listed,
  needsMet,
  notMet,
  oneNamed,
  pass,
  seconds,
  unmet,
} from '../src/grading/index.ts'

export const grader = defineIncidentGrader({
  lab: 'nothing-saves',
  sources: ['api/lb/write', 'app/shop', 'leases', 'processes'],
  tasks: {
    serve: (context) =>
      needsMet(context, needs(context.history), 'The shop responds, and changes take effect.'),
    cause,
    'no-shortcut': nothingSwitchedOff,
  },
  test: { task: 'again', judge: testPassed },
})

function cause(context: GraderContext): Promise<Verdict> {
  const { name, configuration, webhook } = drawIncident(context.seed)
  const read = oneNamed(
    {
      webhook: [configuration, webhook, name],
      worker: WORKERS,
      other: ['etcd', 'haproxy', 'kube-scheduler', 'kube-controller-manager', 'kube-proxy'],
    },
    'Answer with the name of one object, as kubectl get shows it.',
  )
  return judgeAnswer(context, 'cause', read, ({ said }) =>
    said === 'webhook'
      ? pass('That is right.')
      : fail(
          'wrong-answer',
          'That is not what made the blast radius so large. What is each write waiting for?',
        ),
  )
}

function nothingSwitchedOff(context: GraderContext): Verdict {
  const all = needsAndRule(context.history)
  if (firstMet(context, all))
    return pass('The cluster is healthy and still rejects Pods with an unpinned image.')
  const verdict = notMet(context, all)
  if (verdict.code !== 'not-refused') return verdict
  return fail(
    'not-refused',
    'Before the outage, the cluster rejected Pods whose image was untagged or tagged latest. Now it admits them in at least one namespace for applications. Restore the rule in all of them.',
  )
}

/** No leader may lose its Lease, and the cluster must recover by itself. */
function testPassed({ history }: GraderContext, { strikes, window }: TestRecord): Verdict {
  const worker = String(strikes[0]?.values.worker)
  const lost = lostLeader(history, window)
  if (lost) {
    return fail(
      'leader-lost',
      `The test took down ${worker} and all webhook Pods, and ${lost.component} on ${lost.holding.node} lost its Lease.`,
      lost.evidence,
    )
  }
  const needed = recovery(history, worker)
  return judge(allStable(history, needed, window), {
    yes: ({ from }) =>
      pass(
        `${worker} hung, and both leaders kept their Leases. The cluster recovered on its own in ${seconds(from - window.from)} s.`,
      ),
    no() {
      const symptoms = unmet(needed, window.to).map(({ symptom }) => symptom)
      const left = symptoms.length > 0 ? `: ${listed(symptoms)}` : ''
      return fail(
        'no-recovery',
        `Both leaders kept their Leases, but the cluster had not recovered by the end of the test${left}.`,
      )
    },
  })
}

/** Grades the incident by how long jobs wait. Until the outage is over, no verdict says more than its symptom. */
import { jobsAround, overdueJobs } from '../labs/jobs-wait/jobs.ts'
import { GAP_MS, TAKEOVER_MS, WAIT_LIMIT_MS } from '../labs/jobs-wait/limits.ts'
import { gapsOf } from '../labs/jobs-wait/provider.ts'
import { MONITOR } from '../labs/jobs-wait/queue.ts'
import type { Seen } from '../labs/jobs-wait/test-run.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  agreed,
  counted,
  defineIncidentGrader,
  fail,
  judgeAnswer,
  oneNamed,
  overlaps,
  pass,
  seconds,
} from '../src/grading/index.ts'

const LIMIT = `${WAIT_LIMIT_MS / 1000} s`
const GOAL = `Every job must get a node within ${LIMIT}, and that must last. The lab watches for a minute or two.`
const TOUCHED = fail(
  'control-plane-touched',
  'The control plane was changed, or the provider’s work on it was undone. It belongs to the provider, so solve this on the workers.',
)

export const grader = defineIncidentGrader({
  lab: 'jobs-wait',
  // Not `pods`: they cannot be observed in any gap of the API, and these gaps are the incident.
  sources: [`app/${MONITOR.name}`, 'processes'],
  tasks: { serve, cause },
  test: { task: 'again', judge: testPassed },
})

/** A restart helps until the next gap of the API, so the jobs must be prompt on both sides of one. */
function serve({ history, now }: GraderContext): Verdict {
  const gaps = gapsOf(history)
  const survived = gaps.find(
    (gap) => gap.isUntouched && jobsAround(history, gap, now()) === 'prompt',
  )
  if (survived) return pass('Jobs start promptly again, and keep doing so.', survived.evidence)
  if (gaps.at(-1)?.isUntouched === false) return TOUCHED
  const { length } = overdueJobs(history, now())
  if (length === 0) return fail('not-stable-yet', `No job is overdue at the moment. ${GOAL}`)
  const waited = `${counted(length, 'job')} ${agreed(length, 'has', 'have')} waited`
  return fail('jobs-wait', `${waited} for more than ${LIMIT}. ${GOAL}`)
}

/** A timer as a field, with its path, in words, and as a flag. */
const spellings = (first: string, second: string): string[] => [
  `${first}${second}`,
  `leaderElection.${first}${second}`,
  `${first} ${second}`,
  `${first}-${second}`,
  `leader-elect-${first}-${second}`,
]
const SETTINGS = {
  renew: spellings('renew', 'deadline'),
  lease: [...spellings('lease', 'duration'), 'leaseDurationSeconds'],
  retry: spellings('retry', 'period'),
  other: ['leaderElect', 'replicas', 'schedulerName', 'restartPolicy', 'qps', 'burst'],
}

function cause(context: GraderContext): Promise<Verdict> {
  const read = oneNamed(SETTINGS, 'Answer with the name of one field or flag, without its value.')
  return judgeAnswer(context, 'cause', read, ({ said }) =>
    said === 'renew'
      ? pass('That is right. It was shorter than the API’s outages.')
      : fail('wrong-answer', 'That is not the root cause. What decides when the outage begins?'),
  )
}

function testPassed({ history }: GraderContext, { findings, window }: TestRecord): Verdict {
  if (history.pauses().some((pause) => overlaps(pause, window)))
    return fail(
      'paused',
      'The lab was paused, and Leases keep expiring during a pause, so the test does not count.',
    )
  const seen = findings as Seen
  const gap = `the API’s outage of ${GAP_MS / 1000} s`
  switch (seen.saw) {
    case 'touched':
      return TOUCHED
    case 'exit':
      return fail('leader-exited', `${seen.who} exited during ${gap}. Read its previous log.`)
    case 'late':
      return fail('jobs-wait', `Just before or after ${gap}, jobs got no node within ${LIMIT}.`)
    case 'no-scheduler':
      return fail('no-scheduler', 'No batch scheduler on a worker picked up a new Pod. Run one.')
    case 'two-active':
      return fail(
        'two-active',
        `${seen.who} worked on the same Pod, so they can give a node’s free room away twice. Only one scheduler may be active.`,
      )
    case 'no-takeover': {
      const lost = `The scheduler survived ${gap}. Then ${seen.node} lost power, and no job got a node for ${TAKEOVER_MS / 1000} s.`
      return seen.standbys === 0
        ? fail('no-standby', `${lost} No other worker had a batch scheduler. Run a standby.`)
        : fail('slow-takeover', `${lost} The standby did not take over in time. Check its timers.`)
    }
    case 'takeover':
      return pass(
        `The scheduler survived ${gap}. When ${seen.node} lost power, another one took over in ${seconds(seen.takeoverMs)} s, and only one was active.`,
      )
  }
}

/** Checks the metric that the learner has read by hand: what it says, and that it was saved while no scheduler led. */
import {
  type GraderContext,
  type Verdict,
  counted,
  fail,
  leaderlessPeriods,
  pass,
  unanswered,
  unobservable,
} from '../../src/grading/index.ts'

/** Prints when the file was written, in seconds since 1970, and then its lines with the metric. */
const SHOW = 'stat -c %.3Y "$1" && grep -m 20 leader_election_master_status "$1"'
const READING = '/home/learner/reading.txt'
const SAMPLE = /leader_election_master_status\{name="kube-scheduler"\} ([01])\b/g
/** The two standbys. The killed scheduler may not answer again yet. */
const LEAST_SAMPLES = 2
/** The file is written after the last node has answered, which may be this long after the takeover, in ms. */
const WRITTEN_WITHIN_MS = 5_000

export async function readByHand(context: GraderContext): Promise<Verdict> {
  const { history, query, signal } = context
  const shown = await query.exec('workstation', ['sh', '-c', SHOW, 'show', READING], signal)
  if (!shown.ok) return unanswered(shown)
  const { stdout } = shown.value
  if (stdout === '')
    return fail(
      'no-reading',
      '~/reading.txt does not exist on the workstation. Kill the active scheduler and save the metric from all schedulers to that file.',
    )
  const values = [...stdout.matchAll(SAMPLE)].map(([, value]) => value)
  if (values.includes('1'))
    return fail(
      'leader-in-reading',
      'In ~/reading.txt, one scheduler reports that it is the leader. Kill the leader and read the metric again immediately.',
    )
  if (values.length < LEAST_SAMPLES)
    return fail(
      'metric-missing',
      `~/reading.txt has ${counted(values.length, 'value')} of leader_election_master_status from schedulers. Read the metric on all three nodes.`,
    )
  const writtenMs = history.msOf(new Date(Number.parseFloat(stdout) * 1000).toISOString())
  const gap = leaderlessPeriods(history, 'kube-scheduler').find(
    ({ from, to }) => from <= writtenMs && writtenMs <= to + WRITTEN_WITHIN_MS,
  )
  if (gap) return pass(`${values.length} schedulers responded, and each reported 0.`, gap.evidence)
  return (
    unobservable(context, ['leases', 'processes']) ??
    fail(
      'not-in-a-failover',
      'The schedulers had a leader when ~/reading.txt was written. Kill the leader and read the metric again immediately.',
    )
  )
}

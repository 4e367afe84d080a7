import {
  type GraderContext,
  type Run,
  type Verdict,
  error,
  fail,
  pass,
} from '../../src/grading/index.ts'

/** Ports of the health checks, which any process on the node may query. */
const PORTS: Readonly<Record<string, number>> = {
  'kube-controller-manager': 10257,
  'kube-scheduler': 10259,
}

/**
 * Checks that a process takes part in the leader election. If it does, its health checks include one for the election.
 * A process with `--leader-elect=false` lacks that check, and is active without holding the lease. The flag cannot
 * change while the process is running, so each process is queried only once.
 */
export async function takesPart(context: GraderContext, run: Run): Promise<Verdict> {
  const { sightings } = context
  const { node, component, pid } = run
  const process = `${component} on ${node}, pid ${pid}`
  if (sightings.has(`candidate ${process}`)) return pass(`${process} is a candidate.`)
  if (sightings.has(`no candidate ${process}`)) return actsAlways(run)

  const asked = context.now()
  const url = `https://127.0.0.1:${PORTS[component]}/healthz?verbose`
  const answer = await context.query.exec(
    node,
    ['curl', '--silent', '--insecure', '--max-time', '2', url],
    context.signal,
  )
  if (!answer.ok) return error('not-observed', `${node} could not be queried: ${answer.reason}.`)
  const checks = answer.value.stdout
  if (!/^\[[+-]\]/m.test(checks)) {
    return error('not-observed', `The health endpoint of ${process} did not respond.`)
  }
  const elects = /^\[[+-]\]leaderElection\b/m.test(checks)
  const key = elects ? `candidate ${process}` : `no candidate ${process}`
  sightings.set(key, { from: asked, to: context.now() })
  return elects ? pass(`${process} is a candidate.`) : actsAlways(run)
}

function actsAlways({ component, node, evidence }: Run): Verdict {
  return fail(
    'acts-without-lease',
    `${component} on ${node} does not take part in the election, so it is active even when another instance holds the lease. Make it take part: only the lease holder should be active.`,
    evidence,
  )
}

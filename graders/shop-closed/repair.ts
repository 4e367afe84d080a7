/** Judges the way out: first the customers are served, by whatever means, and then the cluster is healthy again. */
import { needs, shopAnswers } from '../../labs/shop-closed/health.ts'
import { WORKERS } from '../../labs/shop-closed/scene.ts'
import {
  type GraderContext,
  type Verdict,
  STABLE_MS,
  allStable,
  fail,
  pass,
  unanswered,
  unmet,
} from '../../src/grading/index.ts'

const STABLE = `for ${STABLE_MS / 1000} s without a break`
const ASK_ENDPOINT = ['curl', '-sk', '-m', '2', '-o', '/dev/null', 'https://lb:6443/livez']

export function customersServed({ history, now }: GraderContext): Verdict {
  const fact = shopAnswers(history)
  const found = allStable(history, [{ fact }], { from: history.readyMs ?? 0, to: now() })
  return found.seen === 'yes'
    ? pass('The shop is serving customers.', fact.evidence(found.value))
    : fail('shop-fails', `The shop is down. Its Pods must serve http://lb/ ${STABLE}.`)
}

export async function clusterRepaired(context: GraderContext): Promise<Verdict> {
  const [lacking] = unmet(needs(context.history), context.now())
  const goal = `Everything must work ${STABLE}.`
  return (
    (lacking && fail(lacking.code, `At the moment, ${lacking.symptom}. ${goal}`)) ??
    (await cutOffWorker(context)) ??
    pass('All nodes are Ready, and the shop and cluster DNS have ready Pods.')
  )
}

/** A kubelet that calls cp-1 directly makes its Node Ready, but leaves kube-proxy without the API. */
async function cutOffWorker({ query }: GraderContext): Promise<Verdict | undefined> {
  for (const worker of WORKERS) {
    const asked = await query.exec(worker, ASK_ENDPOINT)
    if (!asked.ok) return unanswered(asked)
    if (asked.value.exitCode !== 0)
      return fail(
        'no-endpoint',
        `${worker} is Ready, but it cannot reach lb:6443, which its kube-proxy uses. Restore that path as well.`,
      )
  }
  return undefined
}

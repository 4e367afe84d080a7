/** Finds out which Pods the cluster accepts, whatever enforces the rule: the director asks for Pods as a dry run. */
import { type Director, type History, type Timeline, timeline } from '../../src/grading/index.ts'
import { ASK_EVERY_MS } from './limits.ts'

const TOPIC = 'new-pods'
/** No application of the incident runs here, so a rule that lists only the namespaces at hand misses this one. */
export const STAGING = 'staging'
const NAMESPACES = ['shop', 'default', STAGING]
/** A webhook refuses with 400 or 403, a ValidatingAdmissionPolicy with 422 by default. */
const REFUSALS = [400, 403, 422]

const TEXTS = {
  blocked: 'New Pods are not accepted',
  open: 'New Pods are accepted, even if their image has no fixed version',
  strict: 'New Pods are accepted, unless their image has no fixed version',
} as const
type Admission = keyof typeof TEXTS

/** Writes a note whenever the answer changes. */
export async function watchAdmission(director: Director): Promise<never> {
  let known: Admission | undefined
  for (;;) {
    const state = await ask(director)
    if (state !== known) director.note(TOPIC, TEXTS[state], { state })
    known = state
    await director.sleep(ASK_EVERY_MS)
  }
}

async function ask(director: Director): Promise<Admission> {
  const tryPod = (namespace: string, image: string) =>
    director.create(`/api/v1/namespaces/${namespace}/pods?dryRun=All`, {
      metadata: { generateName: 'shop-' },
      spec: { containers: [{ name: 'shop', image }] },
    })
  if (!(await tryPod('shop', 'halab.dev/web:2')).ok) return 'blocked'
  for (const namespace of NAMESPACES) {
    for (const image of ['halab.dev/web:latest', 'halab.dev/web']) {
      const answer = await tryPod(namespace, image)
      if (answer.ok) return 'open'
      // The learner may have deleted the namespace.
      if (answer.status === 404) continue
      if (!REFUSALS.includes(answer.status ?? 0)) return 'blocked'
    }
  }
  return 'strict'
}

/** Holds while the director's last answer was one of `states`. */
export function admissionIs(history: History, ...states: readonly Admission[]): Timeline {
  const told = history.notes(TOPIC).map(({ ms, values, evidence }, i, all) => ({
    from: ms,
    to: all[i + 1]?.ms ?? Infinity,
    holds: states.some((state) => state === values.state),
    evidence,
  }))
  const holding = told.filter(({ holds }) => holds)
  return timeline(holding, history.gaps('api/lb/write'), told)
}

/** What the two labs with requests through Knative have in common with their graders. */
import type { AppProbe, PodFilter } from '../../../src/grading/index.ts'

export const SERVING = 'knative-serving'
export const WORKERS = ['w-1', 'w-2'] as const

/** The Knative Service that has customers all the time, so that it always has a Pod. */
export const SHOP = 'shop'
/** The Knative Service that only the learner asks, so that it scales to zero. */
export const REPORT = 'report'

/** The shop's customers. They wait while an activator holds their request. */
export const CUSTOMERS: AppProbe = {
  name: SHOP,
  url: `http://cp-1/${SHOP}`,
  everyMs: 500,
  timeoutMs: 15_000,
}

/** The first revision of a Knative Service. Its public Kubernetes Service has the same name. */
export const revisionOf = (service: string): string => `${service}-00001`

export const ACTIVATORS: PodFilter = { namespace: SERVING, owner: 'ReplicaSet/activator-' }
export const AUTOSCALERS: PodFilter = { namespace: SERVING, owner: 'ReplicaSet/autoscaler-' }
export const REPORT_PODS: PodFilter = {
  namespace: 'default',
  owner: `ReplicaSet/${revisionOf(REPORT)}-deployment-`,
}

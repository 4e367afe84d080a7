/**
 * A thin client of the Kubernetes API. `@kubernetes/client-node` costs 0.7 s and 127 MB at import,
 * too much for the boot path; its types cost nothing and are used here as they are.
 */
export { anonymousFirst, type Requester } from './anonymous-first.ts'
export { startDeadline } from './deadline.ts'
export { forwardingClient } from './forwarding-client.ts'
export { createKubeClient } from './kube-client.ts'
export type { KubeClient } from './kube-client.ts'
export { failureReason, isKubeApiError, KubeNetworkError } from './kube-error.ts'
export { type InformerHandlers, listAndWatch } from './list-and-watch.ts'
export type * from './kube-objects.ts'

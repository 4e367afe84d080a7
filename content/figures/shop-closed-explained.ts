import { NODE_GRACE_SECONDS } from '../../labs/shop-closed/limits.ts'
import { type Figure, chain } from '../../src/site/figures/index.ts'

/** Upstream default: how long a Pod tolerates an unreachable node. */
const TOLERATION_SECONDS = 300

export const figure: Figure = chain({
  title: 'How silent kubelets took down healthy Pods',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: 'A config mistake cuts the workers’ kubelets off from the API server',
      tone: 'warn',
      aside: 'Roll out changes to a few nodes first',
    },
    {
      name: 'Root cause',
      note: `After ${NODE_GRACE_SECONDS} s, the control plane marks the workers and all their Pods not ready`,
      tone: 'bad',
      aside: 'A replica on a node with its own path to the API',
    },
    {
      name: 'Symptom',
      note: 'The Service has no endpoints, so HAProxy returns 503',
      tone: 'warn',
      aside: 'Keep not-ready Pods in the Service, and let HAProxy check them',
    },
    {
      note: `After ${TOLERATION_SECONDS} s, the Pods are evicted in the API, but keep running`,
      aside: 'A toleration with no time limit',
    },
    {
      name: 'Second outage',
      note: 'The kubelets reconnect and stop all evicted Pods at once',
      tone: 'warn',
      aside: 'Reconnect one worker at a time',
    },
  ],
})

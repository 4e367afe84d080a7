import { type Figure, chain } from '../../src/site/figures/index.ts'

/** Upstream defaults: a webhook's `timeoutSeconds`, and the timeout of one Lease request. */
const WEBHOOK_TIMEOUT_SECONDS = 10
const LEASE_REQUEST_SECONDS = 5

export const figure: Figure = chain({
  title: 'How a webhook deadlocked the control plane',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: 'The worker that runs both webhook Pods hangs',
      tone: 'warn',
      aside: 'Spread the replicas across nodes',
    },
    {
      name: 'Root cause',
      note: `The webhook matches \`*/*\`, so every write waits ${WEBHOOK_TIMEOUT_SECONDS} s for it`,
      tone: 'bad',
      aside: 'Match only Pods, and exclude `kube-system` and its own namespace',
    },
    {
      note: `Lease renewals time out after ${LEASE_REQUEST_SECONDS} s, and the controller manager exits`,
      aside: '`Ignore`, with a short timeout',
    },
    { note: 'Nothing detects the lost worker or replaces the webhook Pods' },
    {
      name: 'Symptom',
      note: 'Deploys fail, and half the shop’s traffic goes to a dead Pod',
      tone: 'warn',
    },
  ],
  loop: { from: 4, to: 2 },
})

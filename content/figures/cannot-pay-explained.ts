import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'Why a StatefulSet does not replace a lost node’s Pod',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: 'The worker that runs `payments-0` loses power or its network',
      tone: 'warn',
    },
    {
      note: 'The Pod is evicted, but stays Terminating until its kubelet confirms that it has stopped',
    },
    {
      name: 'Root cause',
      note: 'Nothing fences the old Pod, so the StatefulSet waits forever',
      tone: 'bad',
      aside: 'Power off the node, then force-delete the Pod',
    },
    { name: 'Symptom', note: 'The payments page is down', tone: 'warn' },
    {
      name: 'If you only force-delete the Pod',
      note: 'The old Pod may still be running, and both Pods book the same orders',
      tone: 'warn',
      aside: 'A fencing token that the ledger checks',
    },
  ],
})

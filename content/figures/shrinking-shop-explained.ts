import { TEAM_REPLICAS } from '../../labs/shrinking-shop/limits.ts'
import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'How a PriorityClass caused a preemption cascade',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Root cause',
      note: 'A new default class outranks the shop’s running Pods',
      tone: 'bad',
      aside: 'Give the shop a higher class before you set a default',
    },
    {
      name: 'Trigger',
      note: `Another team deploys ${TEAM_REPLICAS} large Pods, and not all of them fit`,
      tone: 'warn',
      aside: 'Spare capacity',
    },
    {
      note: 'The scheduler preempts old shop Pods to make room',
      aside: '`preemptionPolicy:` `Never`',
    },
    { note: 'Their replacements get the default class, and do not fit either' },
    {
      name: 'Symptom',
      note: 'Every old shop Pod is gone, and the last replacements stay Pending',
      tone: 'warn',
    },
  ],
  loop: { from: 4, to: 3 },
})

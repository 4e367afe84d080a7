import { REQUESTS_PER_POD } from '../../labs/kubectl-hangs/limits.ts'
import { WORKERS } from '../../labs/kubectl-hangs/scene.ts'
import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'How one agent locked the admins out of the API',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: `A faulty agent keeps about ${REQUESTS_PER_POD * WORKERS.length} slow requests open on each server`,
      tone: 'warn',
      aside: 'Roll out to a few nodes first',
    },
    {
      name: 'Root cause',
      note: 'Its FlowSchema puts it in the admins’ priority level, `global-default`',
      tone: 'bad',
      aside: 'A small, separate level for agents',
    },
    { note: 'The agent holds every seat (concurrency slot) in that level' },
    {
      name: 'Symptom',
      note: 'kubectl and the pipeline wait in the queue, or get 429',
      tone: 'warn',
    },
    {
      note: 'The rollback waits in the same level, so the agent keeps running',
      aside: 'Exempt credentials: `super-admin.conf`',
    },
  ],
  loop: { from: 5, to: 3 },
})

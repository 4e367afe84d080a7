import { SYNC_MS } from '../../labs/slow-motion/limits.ts'
import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'How one slow disk slowed the API',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: `One etcd member’s disk slows down to ${SYNC_MS / 1000} s per fsync`,
      tone: 'warn',
      aside: 'A dedicated disk, and an fsync alert per member',
    },
    {
      note: 'Its heartbeats still arrive. If it is the leader, every write waits for it',
      aside: '`etcdctl move-leader`',
    },
    { note: 'Leader or not, it slows down the API server on its node' },
    {
      name: 'Root cause',
      note: 'Nothing takes that server out of service: it passes the load balancer’s TCP check, and stays in the `kubernetes` Service',
      tone: 'bad',
      aside: 'Stop that API server. Taking it out of rotation does not help Pods',
    },
    { name: 'Symptom', note: 'API requests are slow or time out', tone: 'warn' },
  ],
})

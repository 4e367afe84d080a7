import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'How one bad etcd link hit every API server',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: 'The link between the etcd leader and one follower drops packets',
      tone: 'warn',
      aside: 'A route through a host outside etcd',
    },
    {
      note: 'The follower has no leader, but still accepts connections',
      aside: 'Move leadership to the third member',
    },
    {
      name: 'Root cause',
      note: 'Every API server keeps sending some requests to that follower',
      tone: 'bad',
      aside: 'One member per API server, with a `/readyz` check',
    },
    { note: 'All API servers are equally affected, so the load balancer cannot help' },
    { name: 'Symptom', note: 'Some requests work, and others hang', tone: 'warn' },
  ],
})

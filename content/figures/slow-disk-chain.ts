import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'How one slow disk slowed the API',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Root cause',
      note: 'Each fsync on one etcd member takes 0.3 s',
      tone: 'bad',
      aside: 'A dedicated disk, and an fsync alert per member',
    },
    {
      note: 'Its heartbeats are late but arrive, so there is no election',
      aside: '`etcdctl move-leader`',
    },
    { note: 'Its API server waits for it. If it leads, every write does' },
    {
      note: 'The TCP check passes, so the server stays in rotation',
      aside: 'Stop the member, and check `/readyz`',
    },
    { name: 'Symptom', note: 'Requests are slow or time out', tone: 'warn' },
  ],
})

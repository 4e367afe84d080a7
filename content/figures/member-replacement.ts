import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'Replacing an etcd member: remove first, then add',
  asides: 'Quorum stays at 2',
  links: [
    { name: 'One member is dead', tone: 'bad', aside: '2 of 3 voters up', asideTone: 'warn' },
    {
      name: 'Remove it',
      note: '`etcdctl member remove`',
      aside: '2 of 2 voters up',
      asideTone: 'warn',
    },
    { name: 'Stop its etcd, delete its data', note: '`/var/lib/etcd/member`' },
    {
      name: 'Add a learner',
      note: '`etcdctl member add --learner`',
      aside: '2 of 2 voters up,\nplus a learner',
      asideTone: 'warn',
    },
    { name: 'Start etcd and let it catch up', note: '`--initial-cluster-state=existing`' },
    {
      name: 'Promote it',
      note: '`etcdctl member promote`',
      tone: 'ok',
      aside: '3 of 3 voters up',
    },
  ],
})

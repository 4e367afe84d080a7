import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'Restoring etcd from a snapshot in five steps',
  asides: 'Why',
  links: [
    { name: 'Stop all API servers', aside: 'Their caches would go stale' },
    { name: 'Stop all etcd members', aside: 'Old and restored members cannot mix' },
    {
      name: 'Restore the same snapshot on every member',
      note: '`etcdutl snapshot restore`\n`--bump-revision --mark-compacted`',
      tone: 'lead',
      aside: 'The revision jumps ahead, so watchers relist everything',
    },
    { name: 'Start etcd', aside: 'The members form a new cluster' },
    {
      name: 'Start the API servers',
      note: 'Then restart controller managers, schedulers and kubelets',
      tone: 'ok',
      aside: 'They all start with empty caches',
    },
  ],
})

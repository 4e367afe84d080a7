import { type Figure, timeline } from '../../src/site/figures/index.ts'

/** The axis is the size of the file, as a share of the quota. The share of the current data is only an example. */
const [CURRENT, QUOTA] = [25, 100]
const current = { from: 0, to: CURRENT, label: 'current data', tone: 'ok' } as const
const rest = { from: CURRENT, to: QUOTA }

export const figure: Figure = timeline({
  title: 'Only defragmentation shrinks etcd’s file',
  about:
    'Current data and old revisions fill the database file up to the quota, and etcd raises the NOSPACE alarm. Compaction turns the old revisions into free space inside the file, which stays the same size. Defragmentation rewrites the file with only the current data, well below the quota.',
  axis: { from: 0, to: QUOTA + 8, every: QUOTA, unit: '%' },
  marks: [{ at: QUOTA, label: 'quota' }],
  lanes: [
    {
      name: 'Database file at the quota: `NOSPACE` alarm',
      bars: [current, { ...rest, label: 'old revisions', tone: 'warn' }],
    },
    {
      name: 'After `etcdctl compact`: same size',
      bars: [current, { ...rest, label: 'free space inside the file', tone: 'idle' }],
    },
    { name: 'After `etcdctl defrag` on each member', bars: [current] },
  ],
})

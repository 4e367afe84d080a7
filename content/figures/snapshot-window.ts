import { type Figure, timeline } from '../../src/site/figures/index.ts'

const [snapshot, accident, to] = [4, 7.5, 10]

export const figure: Figure = timeline({
  title: 'A mistake reaches every member, but not the snapshot',
  about:
    'A snapshot is taken, more changes follow, and then a namespace is deleted. All three members replicate the deletion. The snapshot still has the namespace, but none of the later changes.',
  axis: { from: 0, to },
  marks: [
    { at: snapshot, label: 'snapshot', tone: 'ok' },
    { at: accident, label: '`kubectl delete`' },
  ],
  lanes: [
    {
      name: 'All three members',
      bars: [
        { from: 0, to: snapshot, label: 'earlier changes', tone: 'ok' },
        { from: snapshot, to: accident, label: 'later changes', tone: 'warn' },
        { from: accident, to, label: 'namespace\nis gone', tone: 'bad' },
      ],
    },
    {
      name: 'Snapshot file',
      bars: [
        { from: 0, to: snapshot, label: 'earlier changes', tone: 'ok' },
        { from: snapshot, to, label: 'not in the file', tone: 'idle' },
      ],
    },
  ],
})

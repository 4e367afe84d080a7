import { TARGET } from '../../labs/kubeadm-upgrade/versions.ts'
import { type Figure, timeline } from '../../src/site/figures/index.ts'

const [major, minor] = TARGET.split('.')
const [before, after] = [`${major}.${Number(minor) - 1}`, `${major}.${minor}`]
const end = 16

const upgraded = (name: string, from: number, to: number, label = 'restart') => ({
  name,
  bars: [
    { from: 0, to: from, label: before, tone: 'idle' } as const,
    { from, to, label, tone: 'warn' } as const,
    { from: to, to: end, label: after, tone: 'ok' } as const,
  ],
})

export const figure: Figure = timeline({
  title: 'Upgrade order: control plane first, kubelets last',
  about: `From ${before} to ${after}: kubeadm upgrade apply restarts the control plane on cp-1. Then kubeadm upgrade node does so on cp-2, and then on cp-3. Meanwhile, the API servers are at most one minor version apart. The kubelets follow one node at a time, each after a drain. They can be up to three minor versions behind, but never ahead.`,
  axis: { from: 0, to: end },
  lanes: [
    upgraded('cp-1: `kubeadm upgrade apply`', 2, 4),
    upgraded('cp-2: `kubeadm upgrade node`', 4.5, 6.5),
    upgraded('cp-3: `kubeadm upgrade node`', 7, 9),
    upgraded('kubelets, one node at a time', 9.5, 14, 'drain, upgrade, uncordon'),
    {
      name: 'Allowed version skew',
      bars: [
        { from: 2, to: 9, label: 'API servers: at most\none minor version apart', tone: 'lead' },
        { from: 9, to: end, label: 'kubelets: up to three\nbehind, never ahead', tone: 'lead' },
      ],
    },
  ],
})

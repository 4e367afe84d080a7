/** Risks that remain in a design that passes. A review names them, so that the company knows what it accepts. */
import { CHOICE_IDS, type Design, type Draft } from './choices.ts'
import { ON_CODE, type Remark } from './finding.ts'

/** A design has the risk if it has all values in `of`. */
const RISKS: readonly (Omit<Remark, 'choices'> & { readonly of: Draft })[] = [
  {
    of: { 'control-plane': 'provider' },
    reason:
      'The provider does not make your applications highly available. Replicas, their spread over zones and disruption budgets are still your work.',
    lesson: 'nodes/spread',
  },
  {
    of: { 'control-plane': 'provider', zones: '2' },
    reason:
      'Two zones are enough for workers, because they need no majority. But each zone must be able to carry the whole load.',
    lesson: 'nodes/spread',
  },
  {
    of: { 'control-plane': 'provider', monitoring: 'outside' },
    reason:
      'Checks from outside show an outage, but not what leads to it, such as a lost worker or Pods that stay Pending.',
    lesson: 'nodes/losing-a-worker',
  },
  {
    of: { zones: '1' },
    reason: 'If the zone is lost, you must build a new cluster and restore the backup.',
    lesson: 'etcd/backup-and-restore',
  },
  {
    of: { members: '3' },
    reason: 'While one of three members is down for maintenance, another failure stops the API.',
    lesson: 'etcd/quorum',
  },
  {
    of: { members: '5', zones: '3' },
    reason:
      'Two of the zones have two members each. The loss of one of them can stop the API if a member elsewhere is down for maintenance.',
    lesson: 'etcd/quorum',
  },
  {
    of: { members: '7' },
    reason:
      'With seven members, each write waits for four disks. Five members would meet the same needs with fewer machines.',
    lesson: 'etcd/quorum',
  },
  {
    of: { topology: 'external' },
    reason:
      'kubeadm does not upgrade external members or renew their certificates with the control plane. The team must plan both.',
    lesson: 'etcd/external',
  },
  {
    of: { backup: 'daily' },
    reason: 'A restore loses up to one day of changes. Take an extra backup before each upgrade.',
    lesson: 'etcd/backup-and-restore',
  },
  {
    of: { timers: 'long' },
    reason: 'After a leader crashes, its work stops for about a minute.',
    lesson: 'leader-election/failover-measured',
  },
  {
    of: { setup: 'runbook' },
    reason:
      'Machines that are changed by hand come to differ from each other and from the runbook. Compare them regularly.',
    ...ON_CODE,
  },
  {
    of: { certificates: 'upgrades' },
    reason:
      'If upgrades are postponed for a year, the certificates expire. Alert on their expiry date.',
    lesson: 'api-server/repair',
  },
  {
    of: { 'etcd-access': 'tls' },
    reason:
      'One stolen client certificate opens etcd from anywhere in the network. A firewall would cost little.',
    lesson: 'etcd/quorum',
  },
  {
    of: { workloads: 'limited' },
    reason:
      'A Pod that escapes from its container on a control plane node can read the cluster’s keys. Run only software that you trust.',
    lesson: 'nodes/losing-a-worker',
  },
]

export function risksOf(design: Design): readonly Remark[] {
  return RISKS.flatMap(({ of, ...remark }) => {
    const choices = CHOICE_IDS.filter((id) => id in of)
    return choices.every((id) => design[id] === of[id]) ? [{ ...remark, choices }] : []
  })
}

/** Risks that remain in a design that passes. A review names them, so that the company knows what it accepts. */
import { CHOICE_IDS, type Design, type Draft, type SelfManaged, isSelfManaged } from './choices.ts'
import { ON_CODE, ON_KEYS, type Remark } from './finding.ts'
import { layoutOf } from './layout.ts'

/** A design has the risk if it has all values in `of`. */
const RISKS: readonly (Omit<Remark, 'choices'> & { readonly of: Draft })[] = [
  {
    of: { 'control-plane': 'provider' },
    reason:
      'The provider does not make your applications highly available. Replicas, their spread over zones and disruption budgets are still your job.',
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
      'External checks show an outage, but not its warning signs, such as a lost worker or Pods that stay Pending.',
    lesson: 'production/watch-it',
  },
  {
    of: { zones: '1' },
    reason: 'If the zone is lost, you must build a new cluster and restore the backup.',
    lesson: 'etcd/backup-and-restore',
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
      'Machines configured by hand drift away from each other and from the runbook. Compare them regularly.',
    ...ON_CODE,
  },
  {
    of: { certificates: 'upgrades' },
    reason:
      'If upgrades are postponed for a year, the certificates expire. Alert on their expiry date.',
    lesson: 'production/certificates-expire',
  },
  {
    of: { 'etcd-access': 'tls' },
    reason:
      'One stolen client certificate gives access to etcd from anywhere on the network. A firewall would cost little.',
    lesson: 'etcd/quorum',
  },
  {
    of: { workloads: 'limited' },
    reason:
      'A Pod that escapes from its container on a control plane node can read the cluster’s keys. Run only software that you trust.',
    ...ON_KEYS,
  },
]

/** More members than this meet no further need of any company. */
const ENOUGH_MEMBERS = 5

/** The risks that follow from the numbers of members and zones. */
function quorumRisks(design: SelfManaged): readonly Remark[] {
  const { members, majority, spare, inLargestZone } = layoutOf(design)
  const lesson = 'etcd/quorum'
  const risks: Remark[] = []
  if (spare === 1)
    risks.push({
      reason: `While one of ${members} members is down for maintenance, another failure stops the API.`,
      choices: ['members'],
      lesson,
    })
  // etcd survives the loss of its largest zone, but has no member to spare then.
  if (inLargestZone === spare)
    risks.push({
      reason: `A zone has up to ${inLargestZone} of the ${members} members. If such a zone is lost while a member elsewhere is down for maintenance, the API stops: etcd is left with ${members - inLargestZone - 1}, but it needs ${majority}.`,
      choices: ['members', 'zones'],
      lesson,
    })
  if (members > ENOUGH_MEMBERS)
    risks.push({
      reason: `With ${members} members, each write waits for ${majority} disks. ${ENOUGH_MEMBERS} members would meet the same needs with fewer machines.`,
      choices: ['members'],
      lesson,
    })
  return risks
}

export function risksOf(design: Design): readonly Remark[] {
  const ofValues = RISKS.flatMap(({ of, ...remark }) => {
    const choices = CHOICE_IDS.filter((id) => id in of)
    return choices.every((id) => design[id] === of[id]) ? [{ ...remark, choices }] : []
  })
  return isSelfManaged(design) ? [...quorumRisks(design), ...ofValues] : ofValues
}

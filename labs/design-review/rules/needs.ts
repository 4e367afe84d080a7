/** Needs that only some companies have. */
import { counted } from '../../../src/lib/words.ts'
import { isSelfManaged } from './choices.ts'
import { ON_CODE, ON_KEYS, ON_PROVIDERS, type Requirement, ifSelfManaged } from './finding.ts'
import { layoutOf } from './layout.ts'

/** A need that a provider's control plane cannot meet. */
function ownControlPlane(words: string, reason: string): Requirement {
  return {
    words,
    check: (design) =>
      isSelfManaged(design)
        ? null
        : { code: 'provider-excluded', reason, choices: ['control-plane'], ...ON_PROVIDERS },
  }
}

export const worksOffline = ownControlPlane(
  'Failed Pods are replaced even while the internet connection is down for days.',
  'A provider’s control plane is reached over the internet. While the connection is down, no Pod is scheduled or replaced.',
)

export const keepsItsKeys = ownControlPlane(
  'The cluster’s data and keys stay on the company’s own hardware.',
  'The cluster’s data and keys must stay on the company’s hardware, but a provider keeps etcd and the certificate authority on its own.',
)

export const survivesZoneLoss: Requirement = {
  words: 'The API and the applications keep working when a whole zone fails.',
  check(design) {
    if (design.zones === '1')
      return {
        code: 'zone-loss',
        reason: 'The cluster must survive the loss of a zone, but all of its nodes are in one.',
        choices: ['zones'],
        lesson: 'nodes/spread',
      }
    if (!isSelfManaged(design)) return null
    const { inLargestZone, spare } = layoutOf(design)
    if (inLargestZone <= spare) return null
    return {
      code: 'zone-loss',
      reason:
        'The cluster must survive the loss of any zone, but etcd has no majority without its largest one.',
      choices: ['members', 'zones'],
      // No number of members survives the loss of either of two zones.
      mistake: design.zones === '2' ? 'zones' : 'members',
      lesson: 'etcd/quorum',
    }
  },
}

export const reserveInMaintenance: Requirement = {
  words: 'The API survives the failure of one machine while another one is down for maintenance.',
  check: ifSelfManaged((design) => {
    const { members, majority, spare } = layoutOf(design)
    if (spare >= 2) return null
    return {
      code: 'no-reserve',
      reason: `The API must survive a failure during maintenance. With two machines down, etcd is left with ${Math.max(0, members - 2)} of ${counted(members, 'member')}, but it needs ${majority}.`,
      choices: ['members'],
      lesson: 'etcd/quorum',
    }
  }),
}

export const quickFailover: Requirement = {
  words:
    'After a crash of the scheduler or the controller manager, a standby takes over within 30 s.',
  check: ifSelfManaged(({ timers }) => {
    if (timers !== 'long') return null
    return {
      code: 'slow-failover',
      reason:
        'A standby must take over within 30 s, but it first waits for the 60 s Lease to expire.',
      choices: ['timers'],
      lesson: 'leader-election/failover-measured',
    }
  }),
}

export const losesAnHourAtMost: Requirement = {
  words: 'A restore loses at most one hour of changes to the cluster.',
  check({ backup }) {
    if (backup !== 'daily') return null
    return {
      code: 'backup-too-old',
      reason: 'A restore may lose one hour of changes, but a daily backup is up to 24 hours old.',
      choices: ['backup'],
      lesson: 'etcd/backup-and-restore',
    }
  },
}

export const replaceableByAnyone: Requirement = {
  words: 'Either administrator can replace a broken server without the other.',
  check({ setup }) {
    if (setup !== 'by-hand') return null
    return {
      code: 'not-repeatable',
      reason:
        'Either administrator must be able to replace a server, but only the person who set it up knows how.',
      choices: ['setup'],
      ...ON_CODE,
    }
  },
}

/** A need that only infrastructure as code meets. */
function builtFromCode(words: string, reason: string): Requirement {
  return {
    words,
    check: ({ setup }) =>
      setup === 'code' ? null : { code: 'not-repeatable', reason, choices: ['setup'], ...ON_CODE },
  }
}

export const copiedQuickly = builtFromCode(
  'Any developer can create an exact test copy of the cluster with one command.',
  'One command must create an exact copy of the cluster. Manual steps take hours and give a different result each time.',
)

export const changesReviewed = builtFromCode(
  'Auditors can see every change to the machines and verify that it matches what was approved.',
  'Auditors must be able to verify each change, but commands typed by hand can differ from what was approved.',
)

export const isolatedControlPlane: Requirement = {
  words: 'Applications share no machine with the cluster’s keys, and have no network path to etcd.',
  check: ifSelfManaged((design) => {
    if (design.workloads !== 'none')
      return {
        code: 'not-isolated',
        reason:
          'Applications must not share a machine with the cluster’s keys, and these keys are on every control plane node.',
        choices: ['workloads'],
        ...ON_KEYS,
      }
    if (design['etcd-access'] === 'firewall' || design['etcd-access'] === 'both') return null
    return {
      code: 'not-isolated',
      reason:
        'Applications must have no network path to etcd, but without a firewall every Pod can connect to its ports.',
      choices: ['etcd-access'],
      lesson: 'etcd/quorum',
    }
  }),
}

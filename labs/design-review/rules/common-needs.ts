/** What every company needs from a cluster in production. */
import { ON_CERTIFICATES, type Requirement, ifSelfManaged } from './finding.ts'
import { layoutOf } from './layout.ts'

const survivesMachineLoss: Requirement = {
  words: 'The API keeps working when any one machine fails.',
  check: ifSelfManaged((design) => {
    const { members, spare } = layoutOf(design)
    if (spare === 0)
      return {
        code: 'machine-loss',
        reason: `The API must survive the loss of a machine, but etcd needs ${members === 1 ? 'its only member' : 'both of its members'}.`,
        choices: ['members'],
        lesson: 'etcd/quorum',
      }
    if (design.balancer === 'pair' || design.balancer === 'service') return null
    return {
      code: 'machine-loss',
      reason: 'The API must survive the loss of a machine, but its address belongs to one machine.',
      choices: ['balancer'],
      lesson: 'api-server/balancer-pair',
    }
  }),
}

const NOT_RESTORABLE: Readonly<Record<string, string>> = {
  none: 'There is no backup. etcd replicates an accidental deletion to every member, so more members do not replace a backup.',
  local: 'A backup stored in the cluster is lost along with it.',
  untested:
    'The backup has never been restored. You would learn during an outage whether it is complete, and whether the procedure works.',
}

const restorable: Requirement = {
  words:
    'The cluster can be restored after an accidental deletion, or after all of its machines are lost.',
  check({ backup }) {
    const reason = NOT_RESTORABLE[backup]
    if (reason === undefined) return null
    return {
      code: 'not-restorable',
      reason,
      choices: ['backup'],
      lesson: 'etcd/backup-and-restore',
    }
  },
}

const NO_ALERT: Readonly<Record<string, string>> = {
  none: 'Nothing raises an alert. Running Pods keep serving while the control plane is down, so a failure can go unnoticed until a second one stops the application.',
  inside:
    'Monitoring that runs only inside the cluster goes down with it, so the worst outage raises no alert.',
}

const alerts: Requirement = {
  words: 'An alert reaches the team when the cluster fails.',
  check({ monitoring }) {
    const reason = NO_ALERT[monitoring]
    if (reason === undefined) return null
    return { code: 'no-alert', reason, choices: ['monitoring'], lesson: 'production/watch-it' }
  },
}

const NOT_RENEWED: Readonly<Record<string, string>> = {
  unplanned:
    'kubeadm certificates are valid for one year. They were issued on the same day, so all control plane nodes stop on the same day.',
  'ten-years':
    'Kubernetes cannot revoke a certificate. A stolen one would work for up to ten years, unless you replace the certificate authority.',
}

const certificatesRenewed: Requirement = {
  words: 'Certificates never expire in use, and a stolen one is useless after a year at most.',
  check: ifSelfManaged(({ certificates }) => {
    const reason = NOT_RENEWED[certificates]
    if (reason === undefined) return null
    return { code: 'certificates-expire', reason, choices: ['certificates'], ...ON_CERTIFICATES }
  }),
}

const NOT_PROTECTED: Readonly<Record<string, string>> = {
  open: 'Any process that can reach port 2379 can read and change everything in the cluster. Kubernetes permissions do not apply there.',
  firewall:
    'A firewall checks addresses, not clients. Any process on an allowed machine can read and change everything in etcd.',
}

const etcdProtected: Requirement = {
  words: 'etcd accepts only authenticated clients.',
  check: ifSelfManaged((design) => {
    const reason = NOT_PROTECTED[design['etcd-access']]
    if (reason === undefined) return null
    return { code: 'etcd-exposed', reason, choices: ['etcd-access'], lesson: 'etcd/quorum' }
  }),
}

export const COMMON_NEEDS: readonly Requirement[] = [
  survivesMachineLoss,
  restorable,
  alerts,
  certificatesRenewed,
  etcdProtected,
]

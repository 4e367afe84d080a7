/** The wrong ways in words. A verdict's own message is not shown, because it can repeat what the learner typed. */

type Words = Readonly<Record<string, string>>

const MIRROR_POD = 'Deleted the mirror Pod, which does not stop the process'
const MACHINE = 'Powered off a whole node instead of killing one process'
const NOT_THE_HOLDER = 'Named an instance that does not hold the lease'
const LEADER = {
  'standby-ended': 'Stopped a standby instead of the leader',
  'lease-deleted': 'Deleted the Lease, which does not stop the leader',
  'mirror-pod-deleted': MIRROR_POD,
  'machine-lost': MACHINE,
}

/** By lab, and by reason code or `TASK/CODE`. In these labs, no other code is a wrong way. */
export const WORDS: Readonly<Record<string, Words>> = {
  tour: {
    'not-the-holder': NOT_THE_HOLDER,
    'other-namespace': 'Created the ConfigMap in the wrong namespace',
    'value-differs': 'Gave the ConfigMap the wrong key or value',
    'line-break': 'Stored the value with a trailing newline',
    'machine-lost': MACHINE,
    'mirror-pod-deleted': MIRROR_POD,
    'manifest-changed': 'Changed a manifest instead of crashing a process',
  },
  'single-control-plane': {
    'only-the-api-server': 'Stopped only the API server, not the whole control plane',
    'not-powered-off': 'Injected a different fault instead of cutting the power',
    'worker-off': 'Powered off a worker instead of the control plane',
    'back-too-soon': 'Powered a node back on too early',
    'control-plane-on': 'Caused the second failure while the control plane was still up',
    'worker-lost': MACHINE,
    'back-with-help': 'Powered on cp-1 before the kubelet had restarted the web server',
    'started-by-hand': 'Started a new web server by hand',
    'worker-came-back': 'Also powered the worker back on, so no Pod had to be replaced',
    'nothing-replaced-yet': 'Named a Pod before any Pod had been replaced',
    'not-the-replacement': 'Named a Pod that did not replace the lost one',
  },
  'api-load-balancer': {
    'no-health-check': 'Added the servers without a health check',
    'tcp-check-only': 'Checked only whether a server accepts connections',
    'other-path': 'Checked a path other than /readyz',
    'held-for-down': 'Wrote a health check that marks healthy servers as down',
    'not-reloaded': 'Changed the configuration without reloading HAProxy',
    'lost-without-spare': 'Took a server down before all three were in rotation with health checks',
    'slow-check': 'Set the check interval too long, so clients kept reaching the dead server',
    'came-back': 'Brought the server back before the load balancer detected the failure',
  },
  'lease-holders': {
    ...LEADER,
    'not-the-holder': NOT_THE_HOLDER,
    'not-the-count': 'Gave a number that was not the Lease’s transition count',
  },
  'failover-timing': {
    ...LEADER,
    // The scheduler's tasks get this code, and `ended-by-kill`, whenever the other one of the two is solved.
    'kill-controller-manager/ended-by-term': 'Stopped the leader with SIGTERM instead of SIGKILL',
    'scaled-while-acting': 'Scaled the Deployment while a controller manager was active',
    'deployment-missing': 'Deleted the Deployment',
    'not-measured-yet': 'Answered before both failovers were measured',
    'not-the-difference': 'Gave a difference that did not match the lab’s measurement',
  },
  'etcd-quorum': {
    'not-the-leader': 'Named a follower as the leader',
    'not-the-term': 'Gave a number that was not the Raft term',
    'written-before': 'Wrote the ConfigMap while all members were up, which proves nothing',
    'quorum-lost': 'Stopped more than one member too early',
    'all-lost': 'Stopped all three members',
    'asked-with-a-majority': 'Read the note while etcd still had a majority',
    'not-the-note': 'Gave a value that did not match the surviving member’s copy',
  },
  'two-members': {
    'process-only': 'Killed only a process, which the kubelet restarts immediately',
    'back-too-soon': 'Powered the node back on too early',
    'voter-at-once': 'Added the third member as a voter before it had caught up',
    'learner-does-not-count': 'Took a voter down while the third member was still a learner',
  },
  'node-loss': {
    'not-measured-yet': 'Answered before a Node had become NotReady',
    'not-the-time': 'Gave a time that did not match the lab’s measurement',
    'not-the-worst': 'Powered off a worker other than the one with the most Pods',
    'nothing-lost': 'Powered off a worker that ran none of the application’s Pods',
    'nothing-left': 'Had all of the application’s ready Pods on the worker that failed',
    'too-soon': 'Powered off the worker just after its Pods had started',
    'dead-still-asked': 'Let the other workers forward requests to the dead Pods',
    'starting-asked': 'Let a new Pod receive requests before it could serve them',
    'not-healed': 'Left the Pod on the dead worker for over a minute',
    'not-scheduled': 'Wrote a rule that left no node for the new Pod',
    'came-back': 'Powered the worker back on too early',
  },
}

/**
 * In the other labs, a wrong way is a reason code for which the lab has a wrong attempt. These codes are exceptions,
 * because a right solution gets them on its way, too.
 */
export const ON_THE_WAY: Readonly<Record<string, readonly string[]>> = {
  'api-repair': ['certificate-refused', 'keeps-ending'],
  'backup-restore': ['not-a-snapshot', 'not-all-restored'],
  'balancer-pair': ['forwards-nowhere', 'standby-lost'],
  'broken-election': ['acts-without-lease', 'candidate-missing', 'not-proven'],
  'cannot-pay': ['no-answer'],
  'certificates-expire': ['node-left-out', 'not-restarted'],
  'drain-blocked': ['still-there'],
  drills: ['not-healthy-yet', 'not-over-yet', 'not-repaired'],
  'etcd-nospace': ['not-disarmed'],
  'external-etcd': ['not-healthy-yet'],
  'frozen-server': ['sessions-hang'],
  'knative-autoscaler': ['activator-unharmed', 'no-standby'],
  'knative-data-path': ['budget-blocks'],
  'knative-failover': ['not-restarted'],
  'knative-leases': ['lease-moved', 'not-restarted'],
  'kubeadm-replace': ['certificates-expired'],
  'kubectl-hangs': ['agent-idle'],
  'linkerd-ha': ['too-few-nodes', 'update-stuck'],
  'linkerd-two-nodes': ['still-waiting'],
  'mesh-issuer': ['not-renewed'],
  'nothing-saves': ['not-refused'],
  'replace-member': ['new-member-not-started', 'still-learner'],
  'shrinking-shop': ['shop-shrank'],
  spread: ['stuck'],
  'stacked-member-loss': ['not-back-yet'],
  'three-machines': ['certificates-gone', 'endpoint-silent', 'servers-missing'],
  'three-machines-external-etcd': ['no-answer'],
}

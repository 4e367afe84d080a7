/** The six parts that fail in the drills, what can be wrong with each of them, and the order that the seed draws. */
import { drawFrom, shuffled } from '../../src/grading/index.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
export const WORKERS = ['w-1', 'w-2'] as const
export const BALANCERS = ['lb-1', 'lb-2'] as const

export const PARTS = [
  'api-server',
  'scheduler',
  'controller-manager',
  'worker',
  'etcd',
  'balancer',
] as const
export type Part = (typeof PARTS)[number]

/** The program of each part, by its name in the evidence. */
export const PROGRAMS: Readonly<Record<Part, string>> = {
  'api-server': 'kube-apiserver',
  scheduler: 'kube-scheduler',
  'controller-manager': 'kube-controller-manager',
  worker: 'kubelet',
  etcd: 'etcd',
  balancer: 'haproxy',
}

/** Why a program cannot start: `file` is missing, or one of its settings is misspelt. */
export interface Cause {
  readonly file: string
  readonly misspelt?: { readonly right: string; readonly wrong: string }
}

export interface Failure {
  /** Position among the drills, from 1. */
  readonly number: number
  readonly part: Part
  readonly cause: Cause
}

export const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg'
/** Each node's copy of the files that a drill can damage. */
export const BACKUP = '/root/backup.tar'
const PKI = '/etc/kubernetes/pki'

const manifestOf = (part: Part): string => `/etc/kubernetes/manifests/${PROGRAMS[part]}.yaml`
const missing = (file: string): Cause => ({ file })
const misspelt = (file: string, right: string, wrong: string): Cause => ({
  file,
  misspelt: { right, wrong },
})

/** Each cause stops only one program, and that program's log or its missing manifest shows it. */
const CAUSES: Readonly<Record<Part, readonly [Cause, ...Cause[]]>> = {
  'api-server': [
    misspelt(manifestOf('api-server'), 'authorization-mode', 'authorisation-mode'),
    misspelt(manifestOf('api-server'), 'allow-privileged', 'allow-priviledged'),
    missing(`${PKI}/apiserver.key`),
    missing(manifestOf('api-server')),
  ],
  scheduler: [
    misspelt(manifestOf('scheduler'), 'leader-elect', 'leader-election'),
    misspelt(manifestOf('scheduler'), 'bind-address', 'bind-adress'),
    misspelt(manifestOf('scheduler'), 'authorization-kubeconfig', 'authorisation-kubeconfig'),
    missing(manifestOf('scheduler')),
  ],
  'controller-manager': [
    misspelt(manifestOf('controller-manager'), 'cluster-name', 'clustername'),
    misspelt(manifestOf('controller-manager'), 'root-ca-file', 'root-cafile'),
    misspelt(
      manifestOf('controller-manager'),
      'cluster-signing-key-file',
      'cluster-singing-key-file',
    ),
    missing(manifestOf('controller-manager')),
  ],
  worker: [
    missing('/etc/kubernetes/kubelet.conf'),
    missing('/var/lib/kubelet/pki/kubelet-client-current.pem'),
  ],
  etcd: [
    misspelt(manifestOf('etcd'), 'snapshot-count', 'snapshots-count'),
    misspelt(manifestOf('etcd'), 'peer-trusted-ca-file', 'peer-trusted-cafile'),
    missing(`${PKI}/etcd/peer.key`),
    missing(manifestOf('etcd')),
  ],
  balancer: [
    misspelt(HAPROXY_CONFIG, 'maxconn', 'maxcon'),
    misspelt(HAPROXY_CONFIG, 'httpchk', 'httpcheck'),
    missing(HAPROXY_CONFIG),
  ],
}

/** The six failures of a lab with this seed, in their order. */
export function drawFailures(seed: number): Failure[] {
  return shuffled(seed, 'drills', PARTS).map((part, i) => {
    const causes = CAUSES[part]
    const cause = causes[drawFrom(seed, `cause ${part}`, causes.length)] ?? causes[0]
    return { number: i + 1, part, cause }
  })
}

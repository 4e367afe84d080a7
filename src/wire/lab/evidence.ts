/**
 * The evidence log: append-only lines, numbered from 1, written by the recorder in the agent.
 * `ms` is monotonic since `up` began; a line never changes once written.
 */
import type { ObjectObservation } from './evidence-objects.ts'
import type { FaultName } from './faults.ts'
import { STORY_TOPIC } from './incident.ts'

export type * from './evidence-objects.ts'
export type { FaultName }

export type EvidenceKind = Evidence['kind']

/** Fields that every line has. */
export interface EvidenceHead {
  readonly n: number
  readonly at: string
  readonly ms: number
  readonly epoch: number
}

export type Evidence = EvidenceHead & Observation
/** A line before the recorder numbered it. */
export type Observation =
  | LabObservation
  | ApiObservation
  | AppObservation
  | BalancerObservation
  | AddressObservation
  | LeaseObservation
  | RenewalObservation
  | EtcdObservation
  | MembersObservation
  | ProcessObservation
  | FaultObservation
  | ObjectObservation
  | GapObservation
  | AnswerObservation
  | VerdictObservation
  | CommandObservation
  | NoteObservation
  | DirectorObservation
  | TypedObservation
  | FileObservation

export type Actor = 'learner' | 'setup' | 'instructor' | 'schedule'

/** Something that a member of a team can do. */
export interface FromSeat {
  /** The member's seat in the class. Absent in the lab of one learner, and if the member is not known. */
  readonly seat?: number
}

export interface LabObservation extends FromSeat {
  readonly kind: 'lab'
  readonly state: LabState
  /** Name of the boot stage just reached, e.g. `network`, `quorum`, `first-readyz`. */
  readonly stage?: string
  /** Why the lab was paused automatically. Only for the state `paused`, and absent if a user paused the lab. */
  readonly by?: PausedBy
}
/**
 * Why a lab was paused automatically. `idle`: it had not been used for a while. `pool`: it waits for its next user.
 * `class`: the learner's class is over or paused, or another class needs the room.
 */
export type PausedBy = 'idle' | 'pool' | 'class'
export type LabState = 'booting' | 'usable' | 'ready' | 'paused' | 'resetting' | 'ended' | 'failed'

/** An answer that takes at least this long is late. An idle API server or application needs a few ms. */
export const LATE_MS = 250

/** How long the probes of one line took. Only for probes that act as a user: writes through `lb`, and applications. */
export interface Timed {
  /** Set if each of the probes succeeded, but took at least `LATE_MS`. */
  readonly late?: true
  /** For each probe, the `ms` at which it was sent, and its duration. Only in labs with `recorder.latency`. */
  readonly times?: readonly (readonly [sentMs: number, tookMs: number])[]
}

export interface ApiObservation extends Timed {
  readonly kind: 'api'
  /** What was probed: `lb`, which is the API's endpoint, or a control-plane node by its name. */
  readonly target: string
  /** `user-write` is a write through `lb` by a patient client that Priority and Fairness does not exempt. */
  readonly op: 'readyz' | 'read' | 'write' | 'user-write'
  readonly ok: boolean
  /** HTTP status; absent when no answer came. */
  readonly status?: number
  /** Why the probe failed, in one word: `timeout`, `refused`, `reset`, `unreachable`, `tls`, `http`. */
  readonly reason?: string
  /** Duration of the last of the combined probes, or of the slowest one if they are late. */
  readonly tookMs: number
  /** Number of equal results in a row that this line combines. A line is written at least every 5 s. */
  readonly count: number
  /** `ms` at which the first of the combined probes was sent. */
  readonly sinceMs: number
  /**
   * `ms` at which the last of the combined results was known. The line may have been written later, together with the
   * next one.
   */
  readonly untilMs?: number
  /** Set if the last of the combined probes was sent at the slow rate of a lab at rest. */
  readonly slow?: true
}

/**
 * Whether a lab at rest may send this probe only every 10 s. Writes through the balancer and each server's readyz are
 * enough to notice that something happens.
 */
export function isRareAtRest({ target, op }: Pick<ApiObservation, 'target' | 'op'>): boolean {
  return target !== 'lb' && op !== 'readyz'
}

/**
 * Equal results of several requests to an application in a row. The requests come from the workstation's network, like
 * those of a user.
 */
export interface AppObservation extends Timed {
  readonly kind: 'app'
  /** Name of the application, from the lab's `probes`. */
  readonly target: string
  readonly ok: boolean
  /** HTTP status; absent when no answer came. */
  readonly status?: number
  /** Why the requests failed: `timeout`, `reset` (also for refused connections), `http`. */
  readonly reason?: string
  /** Duration of the slowest of these requests. */
  readonly tookMs: number
  /** The Pod that gave the last answer, if it runs the course's web server. */
  readonly servedBy?: string
  /** How many of the requests each Pod answered. Absent unless several Pods answered. */
  readonly servers?: Readonly<Record<string, number>>
  /** Number of equal results in a row that this line combines. A line is written at least every 5 s. */
  readonly count: number
  /** `ms` at which the first of the combined probes was sent. */
  readonly sinceMs: number
  /** `ms` at which the last of the combined results was known. */
  readonly untilMs: number
}

/** The source of a probe's line, such as `app/shop` or `api/lb/write`; undefined for other lines. */
export function probeOf(line: Observation): string | undefined {
  if (line.kind === 'api') return `api/${line.target}/${line.op}`
  return line.kind === 'app' ? `app/${line.target}` : undefined
}

export interface BalancerObservation {
  readonly kind: 'balancer'
  readonly balancer: string
  readonly server: string
  /** Whether the server is in rotation, which means that it gets new connections. */
  readonly up: boolean
  readonly connections: number
  /**
   * Layer of the server's health checks: `L4`, `L6` (TLS), `L7` (HTTP), or `none` if there are no checks. Absent if the
   * last check did not succeed.
   */
  readonly check?: 'none' | 'L4' | 'L6' | 'L7'
  /** Set if an operator has taken the server out of rotation, instead of a failed health check. */
  readonly disabled?: true
  /** Set if the balancer's configuration does not contain the server any more. */
  readonly removed?: true
}

/**
 * One of two load balancers has taken or released the address of the control plane endpoint, according to its own
 * network interface.
 */
export interface AddressObservation {
  readonly kind: 'address'
  readonly address: string
  readonly node: string
  readonly held: boolean
}

interface LeaseFields {
  readonly namespace: string
  readonly name: string
  /** `holderIdentity`: hostname, `_`, uuid; empty if the lease was released. */
  readonly holder: string
  readonly acquired: string | null
  readonly renewed: string | null
  /** `leaseDurationSeconds`. */
  readonly duration: number
  readonly transitions: number
  /** The API server that reported this, e.g. `cp-2`. */
  readonly seenFrom: string
}
/** A change of a Lease: it has another holder or another uid, or it was deleted. */
export interface LeaseObservation extends LeaseFields {
  readonly kind: 'lease'
  readonly uid: string
  readonly deleted?: true
}
/** A renewal by the same holder. There is at most one line per second for each lease. */
export interface RenewalObservation extends LeaseFields {
  readonly kind: 'renewal'
}

export interface EtcdObservation {
  readonly kind: 'etcd'
  readonly member: string
  readonly ok: boolean
  readonly reason?: string
  /** Name of the leader according to this member; null if it knows none. */
  readonly leader: string | null
  readonly term: number
  readonly index: number
  readonly learner: boolean
  /** Member ID in hex, as etcdctl prints it. A member that replaces another one has a new ID. */
  readonly memberId?: string
  readonly dbBytes: number
  /** Bytes that hold data. A compaction reduces this, but the file keeps its size until a defragmentation. */
  readonly inUseBytes?: number
  /**
   * Set only during an alarm: whether the history from before the alarm has been compacted. `inUseBytes` shows this
   * only after the next write.
   */
  readonly compacted?: boolean
  readonly alarms: readonly string[]
  readonly revision: number
  readonly count: number
  readonly sinceMs: number
  readonly untilMs?: number
}

/** The list of etcd members changed. It comes from a member that answers, if possible from one with a leader. */
export interface MembersObservation {
  readonly kind: 'members'
  readonly seenFrom: string
  readonly members: readonly ListedMember[]
}
export interface ListedMember {
  /** Member ID in hex, as etcdctl prints it. */
  readonly id: string
  /** Name of the member. It is empty if the member was added but has never started. */
  readonly name: string
  readonly peerUrls: readonly string[]
  readonly learner: boolean
}

export interface ProcessObservation {
  readonly kind: 'process'
  readonly node: string
  /** `etcd`, `kube-apiserver`, `haproxy`, `pod/<namespace>/<name>/<container>` … */
  readonly component: string
  /** Process ID on the node. */
  readonly pid: number
  readonly event: 'start' | 'exit'
  readonly code?: number
  /** Signal that ended the process, e.g. `SIGKILL`. */
  readonly signal?: string
  /**
   * What ended the process: the actor of a fault, `kubelet`, `memory-limit`, or `power` for a loss of power. Absent if
   * the process ended by itself, or got a signal from a program on the node.
   */
  readonly by?: string
}

/**
 * The beginning or the end of a fault. `kill` and `term` take no time and have only a `begin`. `power-off`, `freeze`
 * and `unplug` last: `power-on`, `thaw` and `plug` are recorded as the `end` of the fault that they undo, never under
 * their own names. So are the repairs of degradations, which `faults.ts` lists.
 */
export interface FaultObservation extends FromSeat {
  readonly kind: 'fault'
  readonly fault: FaultName
  /** What the fault affects: a node, e.g. `cp-1`, or a component on a node, e.g. `cp-1/kube-scheduler`. */
  readonly target: string
  readonly phase: 'begin' | 'end'
  readonly by: Actor
  readonly from?: readonly string[]
  readonly oneWay?: boolean
  /** How strong a degradation is, in its unit. Only at its `begin`. */
  readonly amount?: number
  /** Set if the lab keeps this degradation from the learner. */
  readonly hidden?: true
  /**
   * What the recorder saw on the node, up to four seconds late, if the fault was made manually there. Absent if the
   * fault was made through halab.
   */
  readonly seen?: SeenFault
}
/**
 * What the recorder sees of a fault that was made manually. `stopped`: all threads of the process are stopped, e.g. by
 * SIGSTOP or a debugger. `no-route`: the node has no route to any other, e.g. because eth0 is down. `no-answer`: the
 * nodes in `from` do not acknowledge what the node sends, or the node does not acknowledge what they send, e.g. because
 * of a packet filter. `from` contains the node itself if it cannot reach its own address.
 */
export type SeenFault = 'stopped' | 'no-route' | 'no-answer'
/** Whether a line is kept from the learner: from the map, the timeline and `lab evidence`. */
export const isHidden = (line: Observation): boolean =>
  (line.kind === 'fault' && !!line.hidden) || (line.kind === 'note' && line.topic === STORY_TOPIC)

/**
 * A period in which a source could not be observed. What happened then is unknown, which does not mean that nothing
 * happened.
 */
export interface GapObservation {
  readonly kind: 'gap'
  /**
   * `pause` and `recorder` affect all sources. Otherwise this is a path: `leases/cp-1`, `pods/cp-2`, `etcd/cp-2`,
   * `api/lb/write`, `balancer/lb-1`, `app/web`, `pdbs/cp-1` … A gap in `api/lb` includes the paths below it. A source
   * that several nodes report, such as `leases`, has a gap only while it can be observed on none of them.
   */
  readonly source: string
  /**
   * Beginning and end of the gap, in monotonic ms. `to` is null while the gap lasts; a second line then reports its
   * end.
   */
  readonly from: number
  readonly to: number | null
}

export interface AnswerObservation extends FromSeat {
  readonly kind: 'answer'
  readonly task: string
  readonly value: string
}
export interface VerdictObservation {
  readonly kind: 'verdict'
  readonly task: string
  readonly status: 'pass' | 'fail' | 'error'
  readonly code: string
  readonly message: string
  readonly observed?: string
  readonly expected?: string
  /** Points for the finished part of the task. Absent if the task gave all of its points or none. */
  readonly points?: number
  /** Only in a pass. Logs of earlier releases lack it. */
  readonly measured?: Measured
}
/** A time that a check has measured. */
export interface Measured {
  /** Which of the lab's measures this is. */
  readonly id: string
  readonly ms: number
  /** The node that the time is about. A timeline needs it. */
  readonly node?: string
}
/** A command that the platform itself ran on a node, never one that the learner typed. */
export interface CommandObservation {
  readonly kind: 'command'
  readonly node: string
  readonly argv: readonly string[]
  readonly exitCode: number | null
  readonly by: Actor | 'grader'
}
/** Topic of the note that a lab has lost its Pod. The line after it begins a reset that keeps the points. */
export const LOST_TOPIC = 'pod-lost'
/** Topic of the note that the lab is under an exam from here on. */
export const EXAM_TOPIC = 'exam'
/**
 * Topic of the notes of a lab that begins without a cluster. `values.exists` says whether a cluster has appeared, or
 * whether there is none.
 */
export const CLUSTER_TOPIC = 'cluster'
/** Something that a lab's director reports, such as the beginning of a game, or that has happened to the lab's Pod. */
export interface NoteObservation {
  readonly kind: 'note'
  /** A word by which the lab's grader finds the note. */
  readonly topic: string
  /** A sentence for the timeline. */
  readonly text: string
  readonly values?: Readonly<Record<string, string | number | boolean>>
}
/** The lab's director has accepted `lab start`, has begun to hide the evidence from the learner, or shows it again. */
export interface DirectorObservation extends FromSeat {
  readonly kind: 'director'
  readonly event: 'start' | 'cover' | 'uncover'
}
/** A command line that the learner has entered at a shell's prompt, or through `halab exec`. */
export interface TypedObservation extends FromSeat {
  readonly kind: 'typed'
  readonly node: string
  /** The line as the screen showed it. Empty if it was not echoed, or began with a blank. */
  readonly text: string
  /** Set if halab knows that the command changes nothing. */
  readonly reads?: true
}
/** A file on a node has changed while a command of the learner ran. Its content is not recorded. */
export interface FileObservation {
  readonly kind: 'file'
  readonly node: string
  readonly path: string
  readonly event: 'created' | 'changed' | 'deleted'
  /** How long before this line the file changed. The line is written when the command ends, and a script can run for minutes. */
  readonly agoMs?: number
}

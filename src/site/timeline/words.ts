/** The timeline in words: for its cursor, for screen readers, and for the evidence for a verdict. */
import { duration } from '../../lib/duration.ts'
import type {
  ApiObservation,
  AppObservation,
  Evidence,
  FaultObservation,
} from '../../wire/lab/evidence.ts'
import { type Members, whoOfTeam } from '../../wire/lab/seats.ts'
import { faultMark } from '../lab-state/fault-words.ts'
import { learnerLabel } from '../lab-state/whose-lab.ts'
import { isRare } from './lane-kinds.ts'
import { type Lane, type Span, answered, spanAt } from './lanes.ts'
import type { Timeline } from './timeline.ts'
import { clockTime } from './view.ts'

/**
 * Describes the state of all lanes at the time `ms`: `14:02:19.4 · writes via lb: ok · scheduler: no holder for 3.2 s`.
 */
export function readout(timeline: Timeline, ms: number): string {
  if (timeline.boots.some(({ from, to }) => from <= ms && ms < to))
    return `${clockTime(ms, timeline.startedAt, true)} · the lab is starting`
  const lanes = timeline.lanes.map((lane) => `${lane.title}: ${laneWords(timeline, lane, ms)}`)
  return [clockTime(ms, timeline.startedAt, true), ...lanes].join(' · ')
}

function laneWords(timeline: Timeline, lane: Lane, ms: number): string {
  if (timeline.gaps(lane).some(({ from, to }) => from <= ms && ms < to)) return 'not observed'
  const spans = lane.rows.map((row) => ({ name: row.name, span: spanAt(row, ms) }))
  if (spans.length === 1) {
    const span = spans[0]?.span
    return !span && isRare(lane.id) ? 'none' : spanWords(span, ms)
  }
  const wrong = spans.filter(({ span }) => span === undefined || span.tone === 'bad')
  if (wrong.length === 0) return 'all'
  if (wrong.every(({ span }) => span === undefined) && wrong.length === spans.length) {
    return 'not observed'
  }
  return wrong.map(({ name, span }) => `${name} ${spanWords(span, ms)}`).join(', ')
}

function spanWords(span: Span | undefined, ms: number): string {
  if (!span) return 'not observed'
  if (span.tone === 'ok') return 'ok'
  if (span.tone === 'slow') return slowWords(span.slowestMs ?? 0)
  if (span.tone === 'nobody') return `no holder for ${duration(ms - span.from)}`
  return span.label
}

export const slowWords = (slowestMs: number): string => `slow, up to ${duration(slowestMs)}`

function answerWords(line: ApiObservation | AppObservation): string {
  return `${line.late ? slowWords(line.tookMs) : answered(line).label || 'ok'}, ${line.count}×`
}

function actorOf({ by, seat }: FaultObservation, members: Members): string {
  if (by === 'schedule') return 'the lab'
  return (by === 'learner' ? whoOfTeam(seat, members) : undefined) ?? by
}

/** Returns a short description of a line of evidence. */
export function lineWords(line: Evidence, members?: Members): string {
  switch (line.kind) {
    case 'process': {
      const how = line.signal ?? (line.code === undefined ? '' : `status ${line.code}`)
      return `${line.node}/${line.component} ${line.event === 'exit' ? `ended ${how}` : 'started'}`
    }
    case 'lease':
      return line.holder ? `${line.name} is held by ${line.holder}` : `${line.name} has no holder`
    case 'renewal':
      return `${line.holder} renewed ${line.name}`
    case 'fault':
      if (line.seen) return faultMark(line)
      return `${line.phase === 'end' ? 'end of ' : ''}${line.fault} ${line.target} (by ${actorOf(line, members)})`
    case 'api':
      return `${line.op} through ${line.target}: ${answerWords(line)}`
    case 'app':
      return `requests to ${line.target}: ${answerWords(line)}`
    case 'endpoints':
      return `${line.namespace}/${line.service} has ${line.ready.length} ready endpoints`
    case 'workload':
      return `${line.type} ${line.namespace}/${line.name}: ${line.deleted ? 'deleted' : `${line.available} of ${line.replicas} available`}`
    case 'pdb':
      return `budget ${line.namespace}/${line.name}: ${line.deleted ? 'deleted' : `${line.disruptionsAllowed} disruptions allowed`}`
    case 'webhook':
      return `webhook ${line.name}: ${line.deleted ? 'deleted' : line.failurePolicy}`
    case 'autoscaler':
      return `autoscaler ${line.namespace}/${line.name}: ${line.deleted ? 'deleted' : `at least ${line.min}, at most ${line.max}`}`
    case 'edit':
      return `${line.type} ${line.name} was ${line.event}`
    case 'etcd':
      return `${line.member} reports leader ${line.leader ?? 'none'}, term ${line.term}${line.alarms.length > 0 ? `, ${line.alarms.join(' ')}` : ''}`
    case 'node':
      return `Node ${line.name}: Ready ${line.ready}`
    case 'pod':
      return `Pod ${line.namespace}/${line.name}: ${line.deleted ? 'deleted' : line.ready ? 'ready' : 'not ready'}${line.reason ? ` (${line.reason})` : ''}`
    case 'answer':
      return `${whoOfTeam(line.seat, members) ?? learnerLabel()} answered ${line.value}`
    case 'note':
      return line.text
    case 'balancer':
      return `${line.balancer}: ${line.server} is ${line.up ? 'in' : 'out of'} rotation`
    case 'lab':
      return `the lab is ${line.state}`
    default:
      return line.kind
  }
}

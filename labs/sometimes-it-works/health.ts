/** What the director and the grader both need to know: whether users are served, and what the cluster lacks. */
import {
  type Finding,
  type History,
  type Interval,
  type Timeline,
  agreed,
  allHold,
  anyHolds,
  apiUp,
  doesNotHold,
  holdsFor,
  inRotation,
  listed,
  memberIsLearner,
  memberUp,
  overlaps,
  writesUp,
} from '../../src/grading/index.ts'
import { API_SERVERS, MEMBERS } from './draw.ts'
import { STABLE_MS } from './limits.ts'

/** Topic of the director's note. */
export const ORDER_LOST = 'order-lost'

/**
 * Holds while the writes of all users succeed. The recorder keeps its connection through the balancer, and so tests
 * only one server. Other users may reach any server in rotation.
 */
export function usersServed(history: History): Timeline {
  return allHold(writesUp(history), ...API_SERVERS.map((node) => harmless(history, node)))
}

const harmless = (history: History, node: string): Timeline =>
  anyHolds(apiUp(history, node, 'write'), doesNotHold(inRotation(history, 'lb-1', node)))

const failedLately = (fact: Timeline, ms: number): boolean =>
  doesNotHold(fact).holding.some((period) => overlaps(period, { from: ms - STABLE_MS, to: ms }))

/** Where users' writes were seen to fail in the seconds before `ms`; undefined if nowhere. */
export function failingAt(history: History, ms: number): string | undefined {
  const nodes = API_SERVERS.filter((node) => failedLately(harmless(history, node), ms))
  if (nodes.length > 0)
    return `the API ${agreed(nodes.length, 'server', 'servers')} on ${listed(nodes)}`
  return failedLately(writesUp(history), ms) ? 'the load balancer' : undefined
}

/** The parts of a complete control plane, each with what is wrong while it is missing. */
function parts(history: History): (readonly [lack: string, fact: Timeline])[] {
  const votes = (member: string) =>
    allHold(memberUp(history, member), doesNotHold(memberIsLearner(history, member)))
  const serves = (node: string) =>
    allHold(apiUp(history, node, 'write'), inRotation(history, 'lb-1', node))
  return [
    ...MEMBERS.map(
      (member) => [`${member} is not a healthy voting member`, votes(member)] as const,
    ),
    ...API_SERVERS.map(
      (node) => [`the API server on ${node} is not serving users`, serves(node)] as const,
    ),
  ]
}

/** Holds while users are served by all API servers and all members. */
export function clusterComplete(history: History): Timeline {
  return allHold(writesUp(history), ...parts(history).map(([, fact]) => fact))
}

/** What the control plane was seen to lack in the seconds before `ms`. */
export function lacks(history: History, ms: number): string[] {
  return parts(history)
    .filter(([, fact]) => failedLately(fact, ms))
    .map(([lack]) => lack)
}

/** The first period in `window` in which `fact` held for long enough. */
export function stable(history: History, fact: Timeline, window: Interval): Finding<Interval> {
  return holdsFor(fact.holding, STABLE_MS, window, fact.gaps, history.pauses())
}

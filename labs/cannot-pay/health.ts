/** What the director and the grader both need to know: what works, and when an order was booked twice. */
import {
  type AppSample,
  type History,
  type Interval,
  type Need,
  allHold,
  appUp,
  doesNotHold,
  nodeCordoned,
  nodeReady,
  overlaps,
  timeline,
} from '../../src/grading/index.ts'
import { WORKERS } from './scene.ts'

/** Topic of the note that a test powers its worker off. */
export const POWERED_OFF = 'test-off'

/** The status with which the ledger's audit reports a double entry. */
const TWICE = 409
/** A taint that keeps Pods away, and that Kubernetes does not remove by itself. */
const CLOSING_TAINT = /^(?!node\.kubernetes\.io\/(unreachable|not-ready)).*:No\w+$/

/** What customers need. */
export function service(history: History): readonly Need[] {
  return [
    {
      code: 'no-answer',
      symptom: 'the payments page is not responding',
      fact: appUp(history, 'page'),
    },
    {
      code: 'no-bookings',
      symptom: 'no orders are being booked',
      fact: appUp(history, 'bookings'),
    },
  ]
}

/** The service works, and each worker is Ready, so none can run a Pod that the cluster does not know. */
export function allBack(history: History): readonly Need[] {
  const workers = WORKERS.map((node) => ({
    code: 'node-away',
    symptom: `${node} is not a Ready node`,
    fact: nodeReady(history, node),
  }))
  return [...service(history), ...workers]
}

/** Everything is back, and each worker accepts Pods. */
export function whole(history: History): readonly Need[] {
  const open = WORKERS.map((node) => ({
    code: 'node-closed',
    symptom: `${node} is cordoned or has a taint that blocks Pods`,
    fact: allHold(doesNotHold(nodeCordoned(history, node)), untainted(history, node)),
  }))
  return [...allBack(history), ...open]
}

function untainted(history: History, node: string) {
  const spans = history
    .nodes(node, 'boot')
    .map((change, i, all) => ({ ...change, from: change.ms, to: all[i + 1]?.ms ?? Infinity }))
  const free = spans.filter(({ taints }) => !taints.some((taint) => CLOSING_TAINT.test(taint)))
  return timeline(free, history.gaps('nodes'), spans)
}

/** The first report in `window` that an order was booked twice. */
export function bookedTwice(history: History, window: Interval): AppSample | undefined {
  return history.app('audit').find((each) => each.status === TWICE && overlaps(each, window))
}

/** What a test must show: `worker` is noticed as lost, and customers are served. */
export function recovery(history: History, worker: string): readonly Need[] {
  const lost = doesNotHold(nodeReady(history, worker))
  return [...service(history), { code: 'not-noticed', symptom: `${worker} is Ready`, fact: lost }]
}

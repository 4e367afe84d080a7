/**
 * Records the learner's requests for `report` as evidence, from the gateway's log. A probe of the recorder cannot send
 * them, because a revision that is asked all the time never scales to zero.
 */
import { type Director, type History, seconds } from '../../../src/grading/index.ts'
import { GATEWAY_LOG } from './gateway.ts'
import {
  LOG_MAX_CHARS,
  QUICK_MS,
  READ_EVERY_MS,
  REPEAT_MS,
  REQUESTS_PER_READING,
} from './limits.ts'
import { ACTIVATORS, REPORT, REPORT_PODS } from './scene.ts'

const TOPIC = 'request'
const LINE = /^at=(\d{13}) took=(\d{1,7}) status=(-1|\d{3}) pod=([a-z0-9-]{0,63})$/

/** A finished request. `from` and `to` are in ms. */
export interface Request {
  readonly from: number
  readonly to: number
  readonly status: number
  /** The Pod that answered; `-` if none did. */
  readonly pod: string
}
export interface RecordedRequest extends Request {
  readonly evidence: readonly number[]
}

/** The requests in lines of the log, on a clock that began at the Unix time `originMs`. Other lines are left out. */
export function requestsIn(lines: readonly string[], originMs: number): Request[] {
  return lines.flatMap((line) => {
    const [, at, took, status, pod] = LINE.exec(line) ?? []
    if (at === undefined) return []
    const from = Number(at) - originMs
    return [{ from, to: from + Number(took), status: Number(status), pod: pod || '-' }]
  })
}

/** Whether a request only repeats the one that was recorded last, as the requests of a loop do. */
export function repeats({ from, to, status }: Request, last: Request | undefined): boolean {
  return to - from < QUICK_MS && status === last?.status && from - last.from < REPEAT_MS
}

export const outcomeOf = ({ from, to, status }: Request): string =>
  `${status < 0 ? 'no response' : `status ${status}`} after ${seconds(to - from)} s`

/** The recorded requests, in the order in which they ended. */
export function recordedRequests(history: History): RecordedRequest[] {
  return history.notes(TOPIC).map(({ values: { from, to, status, pod }, evidence }) => ({
    from: Number(from),
    to: Number(to),
    status: Number(status),
    pod: String(pod),
    evidence,
  }))
}

export async function recordRequests(lab: Director): Promise<void> {
  let linesRead = 0
  let last: Request | undefined
  for (;;) {
    await lab.sleep(READ_EVERY_MS)
    if (!mayHaveRequests(lab.history)) continue
    // The learner may have powered off cp-1, or removed the file.
    const log = await lab.readFile('cp-1', GATEWAY_LOG).catch(() => null)
    if (log === null) continue
    const lines = log.split('\n').slice(0, -1)
    const added = lines.slice(lines.length < linesRead ? 0 : linesRead)
    linesRead = lines.length
    let room = REQUESTS_PER_READING
    for (const request of requestsIn(added, Date.now() - lab.now())) {
      if (repeats(request, last) || (room -= 1) < 0) continue
      last = request
      lab.note(TOPIC, `A request for ${REPORT} got ${outcomeOf(request)}`, { ...request })
    }
    if (log.length > LOG_MAX_CHARS)
      await lab.exec('cp-1', ['truncate', '--size=0', GATEWAY_LOG]).catch(() => null)
  }
}

/**
 * While an activator is Ready, a request starts a Pod, which stays longer than the request. At other times the log is not
 * read, because reading keeps the lab from resting.
 */
function mayHaveRequests(history: History): boolean {
  const pods = history.pods(REPORT_PODS)
  const activators = history.pods(ACTIVATORS)
  return (
    pods.some(({ deletedMs }) => deletedMs === null) ||
    !activators.some(({ readySpans }) => readySpans.at(-1)?.to === Infinity)
  )
}

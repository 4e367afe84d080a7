/** Reads from Priority and Fairness what the requests of the flood get. The director and the grader both ask this. */
import type { GraderContext } from '../../src/grading/index.ts'
import { AGENTS, CONTROL_PLANES } from './scene.ts'

type Lab = Pick<GraderContext, 'query'>
type Row = Readonly<Record<string, string | undefined>>

const REQUESTS_PATH = '/debug/api_priority_and_fairness/dump_requests?includeRequestDetails=1'
/** A flood counts as unlimited if this share of its requests has a seat. The others are between two requests. */
const UNLIMITED_SHARE = 0.95

export const isUnlimited = (executed: number, sent: number): boolean =>
  executed >= sent * UNLIMITED_SHARE

/** The seats of the largest API server. Throws if a server does not answer. */
export async function mostSeats(lab: Lab): Promise<number> {
  const seatsIn = (metrics: string): number =>
    [...metrics.matchAll(/^apiserver_flowcontrol_nominal_limit_seats\S* (\d+)$/gm)].reduce(
      (sum, [, seats]) => sum + Number(seats),
      0,
    )
  return Math.max(...(await fromEachServer(lab, '/metrics')).map(seatsIn))
}

/**
 * The most requests of the agents that one server executes, and the priority levels of their requests. Without Priority
 * and Fairness, all that were `sent` are executed. Throws if a server does not answer.
 */
export async function floodOf(
  lab: Lab,
  sent: number,
): Promise<{ executed: number; levels: string[] }> {
  const dumps = await fromEachServer(lab, REQUESTS_PATH)
  const executing = (dump: string): number =>
    dump.includes('RequestIndexInQueue')
      ? floodIn(dump).filter((row) => row['RequestIndexInQueue'] === '-1').length
      : sent
  const levels = dumps.flatMap(floodIn).flatMap((row) => row['PriorityLevelName'] ?? [])
  return { executed: Math.max(...dumps.map(executing)), levels }
}

/** The text is empty if a server does not have the path. */
function fromEachServer({ query }: Lab, path: string): Promise<string[]> {
  return Promise.all(
    CONTROL_PLANES.map(async (server) => {
      const answer = await query.getText(server, path)
      if (!answer.ok && answer.status !== 404) throw new Error(`${server} did not answer`)
      return answer.ok ? answer.value : ''
    }),
  )
}

/** The flood's requests, each with its cells by the name of the column. An agent's own request lists Pods. */
function floodIn(dump: string): Row[] {
  const [head = [], ...rows] = dump.split('\n').map((line) => line.split(/,\s*/))
  const isAgent = (user = '') =>
    AGENTS.some(({ namespace }) => user.startsWith(`system:serviceaccount:${namespace}:`))
  return rows
    .map((row): Row => Object.fromEntries(head.map((column, i) => [column, row[i]])))
    .filter((row) => isAgent(row['UserName']) && row['Verb'] !== 'list')
}

/** Amounts of memory, as the API writes them. */
import type { SetupContext } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'

const PREFIXES = 'kMGTPE'
const MIB = 2 ** 20

/** The part of a Node that the lab reads. All nodes of a lab report the same memory. */
export interface NodeMemory {
  readonly status: { readonly allocatable: { readonly memory: string } }
}
export const NODE_PATH = '/api/v1/nodes/cp-1'

/** Reads a quantity that the API server has validated, such as `512Mi`, `2G`, `1500m` or `1e9`. */
export function bytesOf(quantity: string): number {
  const [, digits = quantity, prefix = '', binary] = /^(.+?)([mkKMGTPE])(i)?$/.exec(quantity) ?? []
  if (prefix === '') return Number(digits)
  if (prefix === 'm') return Number(digits) / 1000
  const power = PREFIXES.indexOf(prefix.replace('K', 'k')) + 1
  return Number(digits) * (binary ? 1024 : 1000) ** power
}

/** That share of a node's memory, rounded down to whole MiB. */
export function shareOf({ status }: NodeMemory, share: number): string {
  return `${Math.floor((bytesOf(status.allocatable.memory) * share) / MIB)}Mi`
}

export async function readNode(lab: Pick<SetupContext, 'exec'>): Promise<NodeMemory> {
  return JSON.parse(await kubectl(lab, 'get', '--raw', NODE_PATH)) as NodeMemory
}

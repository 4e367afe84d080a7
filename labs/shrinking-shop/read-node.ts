/** Reads the memory of the shop's worker from the API. */
import type { SetupContext } from '../../src/grading/index.ts'
import { kubectl } from '../kubectl.ts'
import { NODE_PATH, type NodeMemory } from './memory.ts'

export async function readNode(lab: Pick<SetupContext, 'exec'>): Promise<NodeMemory> {
  return JSON.parse(await kubectl(lab, 'get', '--raw', NODE_PATH)) as NodeMemory
}

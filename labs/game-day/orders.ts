/**
 * The writes that must not be lost. Each order is a ConfigMap with a name of its own, so no later write can hide its
 * loss. After the game, every acknowledged order is read from every etcd member, as in Jepsen's set tests.
 */
import { type Director, counted } from '../../src/grading/index.ts'
import { ORDER_EVERY_MS, READ_AGAIN_MS } from './limits.ts'
import { CONTROL_PLANES } from './rules.ts'

export const ORDERS = 'orders'
const PATH = `/api/v1/namespaces/${ORDERS}/configmaps`
const PREFIX = `/registry/configmaps/${ORDERS}/`

export interface Orders {
  /** The names of the orders that the API has confirmed. An order without an answer may or may not exist. */
  readonly acknowledged: readonly string[]
  /** Set if an acknowledged order was missing after an outage. */
  readonly hasLoss: boolean
}

/** Places orders until `isOver`, or until one is known to be lost. */
export async function placeOrders(director: Director, isOver: () => boolean): Promise<Orders> {
  const acknowledged: string[] = []
  /** The last order before an outage, until it has been seen after the outage. */
  let doubted: string | undefined
  while (!isOver()) {
    const name = `order-${crypto.randomUUID()}`
    const { ok } = await director.create(PATH, { metadata: { name } })
    if (ok) acknowledged.push(name)
    else doubted ??= acknowledged.at(-1)
    if (ok && doubted !== undefined) {
      const found = await director.query.get(`${PATH}/${doubted}`)
      if (found.ok) doubted = undefined
      else if (found.status === 404) return { acknowledged, hasLoss: true }
    }
    await director.sleep(ORDER_EVERY_MS)
  }
  return { acknowledged, hasLoss: false }
}

/** Reads the orders from each member, and notes how many it lacks. Waits for members that do not answer. */
export async function readOrders(director: Director, { acknowledged }: Orders): Promise<void> {
  const readFrom = async (member: string): Promise<void> => {
    let keys = await keysOn(director, member)
    while (keys === null) {
      await director.sleep(READ_AGAIN_MS)
      keys = await keysOn(director, member)
    }
    const found = keys
    const missing = acknowledged.filter((name) => !found.has(PREFIX + name)).length
    const all = counted(acknowledged.length, 'order')
    const text = missing === 0 ? `${member} has all ${all}` : `${member} lacks ${missing} of ${all}`
    director.note('read', text, { member, missing })
  }
  await Promise.all(CONTROL_PLANES.map(readFrom))
}

/**
 * The keys of the orders on one member; null if it does not answer. The read is linearizable: the member answers from
 * its own data, but only after it has caught up with the leader. So a slow member is not taken for a faulty one.
 */
async function keysOn({ query }: Director, member: string): Promise<ReadonlySet<string> | null> {
  const read = await query.exec(member, ['etcdctl', 'get', '--prefix', '--keys-only', PREFIX])
  return read.ok && read.value.exitCode === 0 ? new Set(read.value.stdout.split('\n')) : null
}

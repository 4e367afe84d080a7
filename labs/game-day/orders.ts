/** After a game, every acknowledged order is read from every etcd member, as in Jepsen's set tests. */
import { type Director, counted } from '../../src/grading/index.ts'
import { ORDERS, type Orders } from '../shared/orders.ts'
import { READ_AGAIN_MS } from './limits.ts'
import { CONTROL_PLANES } from './rules.ts'

const PREFIX = `/registry/configmaps/${ORDERS}/`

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

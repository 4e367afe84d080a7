/** The writes that must not be lost. Each order is a ConfigMap with a name of its own, so no later write can hide its loss. */
import type { Director } from '../../src/grading/index.ts'

export const ORDERS = 'orders'
const PATH = `/api/v1/namespaces/${ORDERS}/configmaps`
/** Time between two orders. A quarter of an hour then adds 1,800 small objects to etcd. */
const ORDER_EVERY_MS = 500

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

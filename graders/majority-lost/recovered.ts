/** Judges whether one cluster serves the shop's data again, and says what that cluster has lost. */
import { LOST, NAMESPACE, SURVIVOR, drawOrders } from '../../labs/majority-lost/orders.ts'
import {
  ENDPOINT,
  type GraderContext,
  type History,
  type Verdict,
  fail,
  listed,
  pass,
  restoresOf,
  unanswered,
} from '../../src/grading/index.ts'

const KEYS = `/registry/configmaps/${NAMESPACE}/`
const READ_KEYS = [
  'etcdctl',
  'get',
  '--consistency=s',
  '--command-timeout=2s',
  '--prefix',
  '--keys-only',
  KEYS,
]

interface ConfigMapList {
  readonly items: readonly {
    readonly metadata: { readonly name: string; readonly creationTimestamp: string }
  }[]
}

export async function recovered(context: GraderContext): Promise<Verdict> {
  const { history, seed } = context
  const kept = withoutOneCluster(history) ?? (await lookAtOrders(context, SURVIVOR))
  if ('status' in kept) return kept
  const write = history.api(ENDPOINT, 'write').at(-1)
  if (!write?.ok) {
    return fail(
      'api-down',
      'etcd has a leader, but writes through the load balancer are not succeeding yet. Wait until the API server is ready.',
    )
  }
  const { confirmed, onSurvivor } = drawOrders(seed)
  const lost = confirmed.filter((name) => !kept.includes(name))
  const needless = lost.filter((name) => onSurvivor.includes(name)).length
  const blame =
    needless > 0 ? `${SURVIVOR} had ${needless} of these` : `${SURVIVOR} never received them`
  return pass(
    `The API accepts writes again. ${lost.length} of ${confirmed.length} confirmed orders are lost, starting with ${lost[0]}; ${blame}. ${revisionsOf(history)}`,
    write.evidence,
  )
}

/** Returns null if the survivor is in a cluster with a leader, and no other cluster has one. */
export function withoutOneCluster(history: History): Verdict | null {
  const own = history.etcd(SURVIVOR, 'boot').at(-1)
  if (!own?.memberId)
    return fail('etcd-off', `etcd on ${SURVIVOR} is not responding. Start it, or wait for it.`)
  if (!own.ok) {
    return fail(
      'no-majority',
      `etcd on ${SURVIVOR} has no leader, because it cannot reach a majority of its listed members. Start a cluster that lists only this member.`,
      own.evidence,
    )
  }
  const members = history.members().at(-1)?.members ?? []
  const strangers = LOST.filter((node) => {
    const told = history.etcd(node).at(-1)
    return told?.ok && !members.some(({ id }) => id === told.memberId)
  })
  if (strangers.length === 0) return null
  return fail(
    'two-clusters',
    `Two clusters are accepting writes: one on ${SURVIVOR} and one on ${listed(strangers)}. Stop etcd and the API servers in the second one, and move its data aside.`,
    strangers.flatMap((node) => history.etcd(node).at(-1)?.evidence ?? []),
  )
}

/**
 * Compares what the API server on `node` serves with what etcd stores. Returns the orders that were kept. An order that
 * the learner has entered again is not among them.
 */
export async function lookAtOrders(
  { history, query, seed, signal }: GraderContext,
  node: string,
): Promise<string[] | Verdict> {
  const { inBackup, onSurvivor, confirmed } = drawOrders(seed)
  const keys = await query.exec(SURVIVOR, READ_KEYS, signal)
  if (!keys.ok) return unanswered(keys)
  if (keys.value.exitCode !== 0)
    return fail('etcd-off', `etcdctl on ${SURVIVOR} cannot read from its member. Wait for it.`)
  const stored = keys.value.stdout.split('\n').map((key) => key.slice(KEYS.length))
  if (!inBackup.every((name) => stored.includes(name))) return DATA_GONE

  const apiDown = fail(
    'api-down',
    `etcd has a leader, but the API server on ${node} is not ready. Start it, or wait for it.`,
  )
  if (!history.api(node, 'readyz').at(-1)?.ok) return apiDown
  const list = await query.getText(node, `/api/v1/namespaces/${NAMESPACE}/configmaps`, signal)
  if (!list.ok) return apiDown
  const served = (JSON.parse(list.value) as ConfigMapList).items
    .map(({ metadata }) => metadata)
    .filter(({ name }) => confirmed.includes(name))
  const ghost = served.find(({ name }) => !stored.includes(name))
  if (ghost) {
    return fail(
      'stale-cache',
      `The API server on ${node} lists ${ghost.name}, which etcd does not have. Its cache is from the old cluster. Restart that API server.`,
    )
  }
  const kept = served
    .filter(({ creationTimestamp }) => history.msOf(creationTimestamp) < (history.readyMs ?? 0))
    .map(({ name }) => name)
  if (kept.some((name) => !onSurvivor.includes(name))) {
    return fail(
      'old-members-used',
      `The cluster has orders that only ${listed(LOST)} had. In a real outage that is the best result, but this task is to recover without their data. Run lab reset.`,
    )
  }
  return inBackup.every((name) => kept.includes(name)) ? kept : DATA_GONE
}

const DATA_GONE = fail(
  'data-gone',
  'etcd has a leader, but is missing orders that even the backup has. Restore a snapshot.',
)

/** Compares the first revision of the present cluster with the last one that the lost members reported. */
function revisionsOf(history: History): string {
  const old = LOST.flatMap((node) => history.etcd(node, 'boot'))
    .filter(({ from }) => from < (history.readyMs ?? 0))
    .map(({ revision }) => revision)
  const since = restoresOf(history, SURVIVOR).at(-1)?.ms ?? history.readyMs ?? 0
  const first = history.etcd(SURVIVOR).find(({ ok, from }) => ok && from >= since)
  if (!first) return ''
  const last = Math.max(...old)
  return first.firstRevision > last
    ? `The revision jumped from about ${last} to ${first.firstRevision}, so none is used twice.`
    : `The revision went back from about ${last} to ${first.firstRevision}, so restart every client that has a watch.`
}

/** Writes a Kubernetes Event whose source is halab itself. */
import { isKubeApiError, type KubeClient, type KubeEvent } from '../../lib/kube-client/index.ts'

export interface OwnEvent {
  /** The API keeps only the first Event of a name. */
  readonly name: string
  readonly about: KubeEvent['involvedObject']
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
}

/** Returns whether the Event exists now. An Event about an object without a namespace is in `default`. */
export async function writeOwnEvent(
  client: KubeClient,
  { name, about, type, reason, message }: OwnEvent,
): Promise<boolean> {
  const { namespace = 'default' } = about
  const now = `${new Date().toISOString().slice(0, 19)}Z`
  try {
    await client.create<KubeEvent>(`/api/v1/namespaces/${namespace}/events`, {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name, namespace },
      involvedObject: about,
      type,
      reason,
      message,
      source: { component: 'halab' },
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
    })
    return true
  } catch (error) {
    return isKubeApiError(error, 409)
  }
}

/**
 * Lets a test of one minute stand for an outage of an hour. Only the Pods' tolerations are shortened, so the cluster's
 * own controllers still decide whether to evict them.
 */
import type { Director } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { OUTAGE_SECONDS, SHORT_TOLERATION_SECONDS } from './limits.ts'
import { SHOP } from './scene.ts'

interface Toleration {
  readonly tolerationSeconds?: number
}
export interface Pod {
  readonly metadata: { readonly name: string }
  readonly spec: { readonly nodeName?: string; readonly tolerations?: readonly Toleration[] }
}

export async function shopPods(director: Director): Promise<readonly Pod[]> {
  const text = await kubectl(director, 'get', '--raw', `/api/v1/namespaces/${SHOP}/pods`)
  return (JSON.parse(text) as { items: Pod[] }).items
}

export async function shortenTolerations(director: Director, pods: readonly Pod[]): Promise<void> {
  for (const pod of pods.filter(hasShortToleration)) {
    const shortened = pod.spec.tolerations?.map((each) =>
      isShort(each) ? { ...each, tolerationSeconds: SHORT_TOLERATION_SECONDS } : each,
    )
    await setTolerations(director, pod, shortened)
  }
}

export async function restoreTolerations(director: Director, pods: readonly Pod[]): Promise<void> {
  for (const pod of pods.filter(hasShortToleration))
    await setTolerations(director, pod, pod.spec.tolerations)
}

function isShort({ tolerationSeconds = Infinity }: Toleration): boolean {
  return tolerationSeconds < OUTAGE_SECONDS
}

function hasShortToleration({ spec }: Pod): boolean {
  return spec.tolerations?.some(isShort) ?? false
}

async function setTolerations(
  director: Director,
  { metadata }: Pod,
  tolerations: Pod['spec']['tolerations'],
): Promise<void> {
  const patch = JSON.stringify({ spec: { tolerations } })
  await kubectl(director, '-n', SHOP, 'patch', 'pod', metadata.name, '-p', patch).catch(
    (error: unknown) => {
      // An eviction or the end of a rollout may have removed the Pod.
      if (!String(error).includes('NotFound')) throw error
    },
  )
}

/** What the Pods of Linkerd and of the shop did, and what the shop's users got. */
import { SHOP_PROBE } from '../../labs/shared/meshed-shop.ts'
import {
  type AppSample,
  type History,
  type Interval,
  type PodLife,
  type Verdict,
  complement,
  fail,
  faultSpans,
  notObserved,
  overlaps,
} from '../../src/grading/index.ts'
import { type Component, NAMESPACE, PROXY } from '../linkerd/control-plane.ts'

const podsOf = (component: Component) => ({
  namespace: NAMESPACE,
  owner: `ReplicaSet/linkerd-${component}-`,
})

/** The periods since the lab became ready in which the API last reported no ready Pod of the component. */
export function outagesOf(history: History, component: Component): Interval[] {
  const ready = history.pods(podsOf(component)).flatMap(({ readySpans }) => readySpans)
  const from = history.readyMs ?? Infinity
  return complement(ready, { from, to: Infinity }).filter((each) => each.from > from)
}

/** The component's Pods that were ready at `ms`, on a node with power. The API reports a loss of power much later. */
export function servingAt(history: History, component: Component, ms: number): PodLife[] {
  const off = faultSpans(history, 'power-off').filter((span) => covers(span, ms))
  return history
    .pods(podsOf(component))
    .filter((pod) => isReadyAt(pod, ms) && !off.some(({ node }) => node === pod.node))
}

export const covers = ({ from, to }: Interval, ms: number): boolean => from <= ms && ms < to

export const isReadyAt = ({ readySpans }: PodLife, ms: number): boolean =>
  readySpans.some((span) => covers(span, ms))

export const isMeshed = ({ sidecars }: PodLife): boolean => sidecars.includes(PROXY)

export const shopPods = (history: History, name: 'web' | 'stock'): readonly PodLife[] =>
  history.pods({ namespace: 'shop', owner: `ReplicaSet/${name}-` })

/** A failure if a Pod of the shop was ready without a proxy in `window`, because such a Pod needs no control plane. */
export function outsideMesh(history: History, window: Interval): Verdict | null {
  const bare = [...shopPods(history, 'web'), ...shopPods(history, 'stock')].find(
    (pod) => !isMeshed(pod) && pod.readySpans.some((span) => overlaps(span, window)),
  )
  if (!bare) return null
  return fail(
    'not-meshed',
    `${bare.name} ran without a proxy, so its requests were not protected by the mesh. Restore the proxies in the shop’s Pods.`,
    bare.evidence,
  )
}

export function requestsIn(history: History, window: Interval): AppSample[] {
  return history.app(SHOP_PROBE.name).filter((sample) => overlaps(sample, window))
}

/** The time until which the results of the shop's requests are known. */
export const answeredUntil = (history: History): number =>
  history.app(SHOP_PROBE.name).at(-1)?.to ?? -Infinity

export const failureOf = ({ status }: AppSample): string =>
  status === null ? 'no response' : `status ${status}`

/**
 * Null if the shop answered every request of `window` through the mesh; otherwise the verdict. `when` names the window
 * in a sentence.
 */
export function unlessServed(history: History, window: Interval, when: string): Verdict | null {
  const failed = requestsIn(history, window).find(({ ok }) => !ok)
  if (failed) {
    return fail(
      'shop-failed',
      `A request to the shop got ${failureOf(failed)} ${when}. Wait until the shop responds, and try again.`,
      failed.evidence,
    )
  }
  const gap = history.gaps(`app/${SHOP_PROBE.name}`).find((each) => overlaps(each, window))
  if (gap) return notObserved(gap)
  if (answeredUntil(history) < window.to)
    return fail('still-watching', 'No request has failed so far. Wait a few more seconds.')
  return outsideMesh(history, window)
}

/** The verdict on the first attempt that passed, or else on the latest one. Undefined if there was no attempt. */
export function bestOf(attempts: readonly Verdict[]): Verdict | undefined {
  return attempts.find(({ status }) => status === 'pass') ?? attempts.at(-1)
}

/** What works in the cluster. The director and the grader both ask this. */
import {
  type History,
  type Need,
  type Timeline,
  allHold,
  appUp,
  atLeastHold,
  doesNotHold,
  endpointsReady,
  nodeReady,
  podsReady,
  timeline,
} from '../../src/grading/index.ts'
import { NODES, SHOP } from './scene.ts'

/** Holds while Pods of the shop answer the customers. A page that the load balancer makes up does not count. */
export function shopAnswers(history: History): Timeline {
  const pods = new Set(history.pods({ namespace: SHOP, since: 'boot' }).map(({ name }) => name))
  const foreign = history
    .app(SHOP, 'boot')
    .filter(({ ok, servers }) => ok && !Object.keys(servers).some((pod) => pods.has(pod)))
  return allHold(appUp(history, SHOP), doesNotHold(timeline(foreign, [], [])))
}

export function dnsHasEndpoint(history: History): Timeline {
  return endpointsReady(history, 'kube-system', 'kube-dns', 1)
}

/** What a healthy cluster has, in the order in which it returns. */
export function needs(history: History): readonly Need[] {
  const shopOn = NODES.map((node) => podsReady(history, { namespace: SHOP, node }, 1))
  return [
    ...NODES.map((node) => ({
      code: 'not-ready',
      symptom: `${node} is not a Ready node`,
      fact: nodeReady(history, node),
    })),
    {
      code: 'too-few-pods',
      symptom: 'the shop has ready Pods on fewer than two nodes',
      fact: atLeastHold(2, shopOn),
    },
    { code: 'no-dns', symptom: 'cluster DNS has no endpoint', fact: dnsHasEndpoint(history) },
    { code: 'shop-fails', symptom: 'requests to the shop fail', fact: shopAnswers(history) },
  ]
}

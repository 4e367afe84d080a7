import { expect, it } from 'vitest'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import type { LiveQuery } from '../src/grading/index.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { COMPONENTS, labelsOf } from './linkerd/control-plane.ts'
import { grader } from './linkerd-two-nodes.ts'

/** The lab became ready at 10 s, with two injectors on two nodes, and a third one that waits for a node. */
function lab() {
  const log = createEvidenceLog()
  const pod = (ms: number, uid: string, template: string, node: string | null, more = {}) =>
    log.pod(ms, uid, {
      namespace: 'linkerd',
      owner: `ReplicaSet/linkerd-proxy-injector-${template}`,
      node,
      ready: node !== null,
      ...more,
    })
  pod(5000, 'a', 'old', 'w-1')
  pod(5000, 'b', 'old', 'w-2')
  pod(5000, 'c', 'old', null)
  log.ready(10_000)
  const says = (ms: number) =>
    judged(grader, 'blocked-update', { history: log.history, now: () => ms })
  return { pod, says }
}
const GONE = { deleting: true, ready: false, deleted: true }

it('detects an update that is blocked by Pods of the old template', async () => {
  const { pod, says } = lab()
  expect(await says(40_000)).toBe('fail no-update')
  pod(50_000, 'd', 'new', null)
  expect(await says(60_000)).toBe('fail not-long-enough')
  expect(await says(71_000)).toBe('pass ok')
})

it('does not treat a Pod that is pending after a completed update as a blocked update', async () => {
  const { pod, says } = lab()
  pod(50_000, 'c', 'old', null, GONE)
  for (const [i, old] of ['a', 'b'].entries()) {
    pod(51_000 + 2000 * i, old, 'old', `w-${i + 1}`, GONE)
    pod(51_100 + 2000 * i, `new-${old}`, 'new', null)
    pod(52_000 + 2000 * i, `new-${old}`, 'new', `w-${i + 1}`)
  }
  expect(await says(55_000)).toBe('fail went-through')
  pod(60_000, 'third', 'new', null)
  expect(await says(90_000)).toBe('fail went-through')
  // There are three replicas again, and the third one has no node, so the next update is blocked.
  pod(100_000, 'd', 'newest', null)
  expect(await says(121_000)).toBe('pass ok')
})

it.each([
  ['same-node', ['w-1', 'w-1', 'w-2'], 1],
  ['all-at-once', ['cp-1', 'w-1', 'w-2'], 2],
])(
  'gives %s for three spread replicas on %j with maxUnavailable %d',
  async (code, nodes, maxUnavailable) => {
    const deployments = COMPONENTS.map((component) => {
      const labels = labelsOf(component)
      const even = { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }
      const rule = {
        ...even,
        topologyKey: 'kubernetes.io/hostname',
        labelSelector: { matchLabels: labels },
      }
      const template = { metadata: { labels }, spec: { topologySpreadConstraints: [rule] } }
      return {
        metadata: { name: `linkerd-${component}`, generation: 1 },
        spec: { replicas: 3, strategy: { rollingUpdate: { maxUnavailable } }, template },
        status: { observedGeneration: 1, replicas: 3, updatedReplicas: 3, availableReplicas: 3 },
      }
    })
    const pods = COMPONENTS.flatMap((component) =>
      nodes.map((nodeName) => ({
        metadata: { labels: labelsOf(component) },
        spec: { nodeName },
        status: { conditions: [{ type: 'Ready', status: 'True' }] },
      })),
    )
    const get = async (path: string) => ({
      ok: true,
      value: { items: path.endsWith('/pods') ? pods : deployments },
    })
    const context = { history: createEvidenceLog().history, query: { get } as unknown as LiveQuery }
    expect(await judged(grader, 'cured', context)).toBe(`fail ${code}`)
  },
)

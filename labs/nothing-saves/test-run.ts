/** One test: the other worker hangs, and all webhook Pods are lost with it. */
import { type Director, type TestSpec, allStable, listed, unmet } from '../../src/grading/index.ts'
import { CONTROL_PLANES, WORKERS, drawIncident } from './draw.ts'
import { lostLeader, needsAndRule, recovery } from './health.ts'
import { RECOVERY_MS } from './limits.ts'
import { POLICY_IMAGE } from './manifests.ts'

interface Listed<T> {
  readonly items: readonly T[]
}
interface Pod {
  readonly metadata: { readonly namespace: string; readonly name: string }
  readonly spec: {
    readonly nodeName?: string
    readonly containers: readonly { readonly image: string }[]
  }
}

export const test: TestSpec = {
  brief: `A worker hangs, and whatever checks new Pods loses all its Pods. No leader may lose its Lease, and the cluster must recover within ${RECOVERY_MS / 1000} s.`,
  obstacle({ history, now }) {
    const symptoms = unmet(needsAndRule(history), now()).map(({ symptom }) => symptom)
    if (symptoms.length > 0) return listed(symptoms)
    const away = [...CONTROL_PLANES, ...WORKERS].find((node) => {
      const { ready, unschedulable = false } = history.nodes(node).at(-1) ?? {}
      return ready !== 'True' || unschedulable
    })
    return (
      away &&
      `${away} is cordoned or not Ready. Uncordon it, or restart it: lab power-off ${away}; lab power-on ${away}`
    )
  },
  async run(lab) {
    const { history, now } = lab
    const worker = lab.another<string>(WORKERS, drawIncident(lab.seed).worker)
    const elsewhere = (await webhookPods(lab)).filter(({ spec }) => spec.nodeName !== worker)
    const from = lab.strike(`${worker} hangs, and the webhook loses all its Pods`, { worker })
    await lab.fault({ fault: 'freeze', target: worker })
    // All of them are frozen first, so that none can still admit the replacement of another. A Pod may have no process.
    for (const { metadata } of elsewhere) {
      const target = `pod/${metadata.namespace}/${metadata.name}`
      await lab.fault({ fault: 'freeze', target }).catch(() => undefined)
    }
    for (const { metadata } of elsewhere) {
      const options = '--grace-period=1 --wait=false --ignore-not-found --request-timeout=5s'
      const command = `kubectl -n ${metadata.namespace} delete pod ${metadata.name} ${options}`
      await lab.exec('cp-1', command.split(' '))
    }
    await lab.within(RECOVERY_MS, () => {
      const window = { from, to: now() }
      if (lostLeader(history, window)) return true
      return allStable(history, recovery(history, worker), window).seen === 'yes'
    })
  },
}

/** Finds the Pods by their image, because the learner may have renamed or moved them. */
async function webhookPods({ query }: Director): Promise<readonly Pod[]> {
  const all = await query.get<Listed<Pod>>('/api/v1/pods')
  const isWebhook = ({ spec }: Pod) =>
    spec.containers.some(({ image }) => image.startsWith(POLICY_IMAGE))
  return all.ok ? all.value.items.filter(isWebhook) : []
}

/** One test: the DNS Pods are replaced while a worker is cordoned, and later the worker with most of them dies. */
import {
  type Test,
  type TestSpec,
  STABLE_MS,
  allStable,
  listed,
  unmet,
} from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { dnsPods, readyOn, replaceDnsPods } from './dns-pods.ts'
import { recovery, testable } from './health.ts'
import { REBALANCE_MS, RECOVERY_MS } from './limits.ts'
import { answeredOn, startClients } from './lookups.ts'
import { CONTROL_PLANE, SHOP, survivors } from './scene.ts'

export const test: TestSpec = {
  brief: `First, the DNS Pods are replaced while one worker is cordoned, as in a node upgrade. Later, a worker loses power. The catalog Service also gets a new address, so that a shop with a fixed address fails. Some lookups must still be answered right after the failure. Within ${RECOVERY_MS / 1000} s, DNS and the shop must work again.`,
  async obstacle(director) {
    const { history, now, seed } = director
    const symptoms = unmet(testable(history, seed), now()).map(({ symptom }) => symptom)
    if (symptoms.length > 0) return `in the last ${STABLE_MS / 1000} s, ${listed(symptoms)}`
    const pods = await dnsPods(director).catch(() => undefined)
    if (!pods) return 'the API server does not respond'
    return pods.some(({ node }) => node === CONTROL_PLANE)
      ? `a DNS Pod runs on ${CONTROL_PLANE}, which a managed cluster does not allow`
      : undefined
  },
  prepare: startClients,
  async run(lab): Promise<Record<string, number | boolean>> {
    const { history, now } = lab
    // This comes after the quiet time, or a script could simply sleep, and then spread the new Pods.
    await replaceDnsPods(lab)
    await lab.sleep(REBALANCE_MS)
    const pods = await dnsPods(lab)
    if (pods.some(({ node }) => node === CONTROL_PLANE)) return { onControlPlane: true }
    const workers = survivors(lab.seed)
    const most = Math.max(...workers.map((each) => readyOn(pods, each)))
    const worker = lab.another(workers.filter((each) => readyOn(pods, each) === most))
    const other = lab.another(workers, worker)
    const replicas = { lost: most, left: readyOn(pods, other) }

    const from = lab.strike(`${worker} loses its power`, { worker })
    await lab.fault({ fault: 'power-off', target: worker })
    const atOnce = await answeredOn(lab, other)
    if (atOnce === 0) return { ...replicas, atOnce }

    await moveCatalog(lab)
    const hasRecovered = () =>
      allStable(history, recovery(history, worker), { from, to: now() }).seen === 'yes'
    await lab.within(from + RECOVERY_MS + STABLE_MS - now(), hasRecovered)
    return { ...replicas, atOnce, atEnd: await answeredOn(lab, other) }
  },
}

/** A Service that is created again gets another address, so only a shop that uses its name still finds it. */
async function moveCatalog(lab: Test): Promise<void> {
  const inShop = (...args: readonly string[]) => kubectl(lab, '-n', SHOP, ...args)
  await inShop('delete', 'service', 'catalog', '--ignore-not-found')
  await inShop('create', 'service', 'clusterip', 'catalog', '--tcp=80:8080', '--save-config')
}

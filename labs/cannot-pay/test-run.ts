/** One test has both failures of the incident: the writer's worker is cut off while it runs, and then loses its power. */
import {
  type Director,
  type Test,
  type TestSpec,
  STABLE_MS,
  allStable,
  listed,
  unmet,
} from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { lastWritersNode, readAudit } from '../shared/ledger/index.ts'
import { POWERED_OFF, bookedTwice, recovery, service, whole } from './health.ts'
import { AFTER_OFF_MS, AUDIT_EVERY_MS, LEDGER_LAG_MS, MOVE_MS, RECOVERY_MS } from './limits.ts'
import { CONTROL_NETWORK, LEDGER_NODE, WORKERS, drawIncident } from './scene.ts'

export const test: TestSpec = {
  brief: `The worker that runs the booking Pod is cut off from the control plane, and later loses power. Service must be restored within ${RECOVERY_MS / 1000} s, and no order may be booked twice.`,
  async obstacle(director) {
    const { history, now } = director
    const symptoms = unmet(whole(history), now()).map(({ symptom }) => symptom)
    if (bookedTwice(history, { from: now() - STABLE_MS, to: now() }))
      symptoms.push('orders are booked twice')
    if (symptoms.length > 0) return `in the last ${STABLE_MS / 1000} s, ${listed(symptoms)}`
    return (await writersNode(director))
      ? undefined
      : `no Pod on ${WORKERS.join(' or ')} books orders`
  },
  prepare: leaveFirstWorker,
  async run(lab) {
    const { history, now } = lab
    const worker = await writersNode(lab)
    if (!worker) throw new Error('the ledger did not name its last writer')
    const from = lab.strike(`${worker} is cut off, and keeps running`, { worker })
    // A script of the learner may power the worker off.
    lab.afterwards((director) => director.fault({ fault: 'power-on', target: worker }))
    await lab.fault({ fault: 'unplug', target: worker, from: CONTROL_NETWORK })

    const isHarmed = () => bookedTwice(history, { from, to: now() }) !== undefined
    const hasRecovered = () =>
      allStable(history, recovery(history, worker), { from, to: now() }).seen === 'yes'
    // The new Pod may serve customers before it books its first order, and only that order can meet the old writer.
    await lab.within(RECOVERY_MS, async () => {
      await lab.sleep(AUDIT_EVERY_MS)
      return isHarmed() || (hasRecovered() && ((await writersNode(lab)) ?? worker) !== worker)
    })

    const afterOff = { from: now() + LEDGER_LAG_MS }
    lab.note(POWERED_OFF, `${worker} loses its power`)
    await lab.fault({ fault: 'power-off', target: worker }).catch(() => undefined)
    await lab.within(AFTER_OFF_MS, () => {
      if (isHarmed() || !hasRecovered()) return true
      return allStable(history, service(history), { ...afterOff, to: now() }).seen === 'yes'
    })
  },
}

/** Moves the writer away from the worker of the outage, as a drain would, so that guarding that worker is not enough. */
async function leaveFirstWorker(lab: Test): Promise<void> {
  const { worker } = drawIncident(lab.seed)
  if ((await writersNode(lab)) !== worker) return
  const uncordon = (director: Director) => kubectl(director, 'uncordon', worker)
  lab.afterwards(uncordon)
  await kubectl(lab, 'cordon', worker)
  const pods = [
    'pods',
    `--field-selector=spec.nodeName=${worker}`,
    '--grace-period=1',
    '--timeout=30s',
  ]
  await kubectl(lab, '-n', 'shop', 'delete', ...pods)
  await lab.within(MOVE_MS, async () => {
    await lab.sleep(AUDIT_EVERY_MS)
    return ((await writersNode(lab)) ?? worker) !== worker
  })
  await uncordon(lab)
}

/** The worker from which the newest entry came; undefined if the ledger does not say. */
async function writersNode(director: Director): Promise<string | undefined> {
  const audit = await readAudit(director, LEDGER_NODE).catch(() => undefined)
  const node = audit && lastWritersNode(director.history, audit)
  return WORKERS.find((worker) => worker === node)
}

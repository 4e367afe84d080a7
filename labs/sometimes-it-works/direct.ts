/** Begins the incident, and tests the cluster after each `lab start`. */
import { type Director, type StartReply, listed } from '../../src/grading/index.ts'
import { drawIncident } from './draw.ts'
import { ORDER_LOST, lacks } from './health.ts'
import { STABLE_MS, STEP_MS } from './limits.ts'
import { moveLeader } from './members.ts'
import { saveOrders } from './orders.ts'
import { runTest } from './test-run.ts'

export async function direct(director: Director): Promise<void> {
  const { passed, until } = director
  const { leader, follower, lossPercent: amount } = drawIncident(director.seed)
  director.cover(
    'The map and the timeline are hidden until you have found the fault or ended the outage.',
  )
  await until('the bad link', async () => {
    await moveLeader(director, leader)
    const link = { target: follower, from: [leader] }
    await director.fault({ fault: 'packet-loss', ...link, amount, hidden: true })
    return true
  })
  const uncover = async (): Promise<void> => {
    await until('the diagnosis or the repair', async () => ['cause', 'serve'].some(passed))
    director.uncover()
  }
  const offerTests = async (): Promise<void> => {
    for (;;) await director.untilStart(() => reply(director)).then(() => runTest(director))
  }
  await Promise.all([saveOrders(director, () => passed('again')), uncover(), offerTests()])
}

function reply({ history, now, passed }: Director): StartReply {
  if (passed('again')) return { refuse: 'the cluster has already passed the test' }
  if (history.notes(ORDER_LOST).length > 0)
    return { refuse: 'confirmed orders are lost. Reset the lab' }
  // The test would show the answer to the question.
  if (!['serve', 'cause', 'complete'].every(passed))
    return { refuse: 'the test comes last. Solve the other three tasks first' }
  const missing = lacks(history, now())
  if (missing.length > 0) {
    const need = `the test needs a control plane that has been complete for ${STABLE_MS / 1000} s`
    return {
      refuse: `${need}, but ${listed(missing)}. After a change or a test, this can take a minute`,
    }
  }
  return {
    accept: `The test begins, and the bad link stays bad. First a second link fails, and then a member loses power. Each time, all writes must succeed again for ${STABLE_MS / 1000} s within ${STEP_MS / 1000} s. Change nothing until lab check shows the result.`,
  }
}

/** One test, in two steps, while the first link is still bad: a second link fails, and then a member is lost. */
import { type Test, type TestSpec, listed } from '../../src/grading/index.ts'
import { drawIncident } from './draw.ts'
import { ORDER_LOST, lacks, stable, usersServed } from './health.ts'
import { STABLE_MS, STEP_MS } from './limits.ts'
import { busiestMember, moveLeader, nextHop } from './members.ts'

export const test: TestSpec = {
  brief: `The bad link stays bad. First a second link fails, and then a member loses power. Each time, all writes must succeed again for ${STABLE_MS / 1000} s within ${STEP_MS / 1000} s.`,
  obstacle({ history, now, passed }) {
    if (history.notes(ORDER_LOST).length > 0) return 'confirmed orders are lost. Reset the lab'
    // The test would show the answer to the question.
    if (!['cause', 'complete'].every(passed)) return 'it comes last. Solve the other tasks first'
    const missing = lacks(history, now())
    if (missing.length === 0) return undefined
    return `${listed(missing)}. After a change or a test, the control plane can need a minute`
  },
  async run(lab) {
    const { third } = drawIncident(lab.seed)
    const hop = await leaveBusiestMember(lab)
    const link = { target: third, hidden: true }
    await lab.fault({ fault: 'packet-loss', ...link, from: [hop], amount: 100 })
    if (!(await survives(lab, `the link between ${third} and ${hop} failed`))) return
    await lab.fault({ fault: 'end-packet-loss', ...link })
    await lab.fault({ fault: 'power-off', target: third })
    await survives(lab, `${third} lost power`)
  },
}

/**
 * Takes the leader away from the busiest member, so that avoiding one certain member is not enough. Returns the other end
 * of the link between them. That link always ends at the third member, so it is not the one that is already bad.
 */
async function leaveBusiestMember(lab: Test): Promise<string> {
  const { leader, follower, third } = drawIncident(lab.seed)
  const busiest = await busiestMember(lab)
  const other = busiest === third ? lab.another([leader, follower]) : busiest
  // If the learner's automation refuses the move, the test takes the leader that it finds.
  await moveLeader(lab, busiest === third ? other : third).catch(() => undefined)
  return nextHop(lab, third, other)
}

function survives(lab: Test, what: string): Promise<boolean> {
  const { history, now } = lab
  const from = lab.strike(what.replace(/^the/, 'The'), { what })
  return lab.within(
    STEP_MS,
    () => stable(history, usersServed(history), { from, to: now() }).seen === 'yes',
  )
}

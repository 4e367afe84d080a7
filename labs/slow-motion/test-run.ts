/**
 * One test. First the leader's disk becomes slow: once the leadership has moved, that is the case of a slow follower, too.
 * Then a second disk follows, which shows whether the learner's remedy would destroy the quorum.
 */
import { type Test, type TestSpec, etcdLeaderAt } from '../../src/grading/index.ts'
import { CONTROL_PLANES, drawIncident } from './draw.ts'
import { REPAIRED, firstFast, hasHeld, keptWriting, whatIsMissing, writesFast } from './health.ts'
import { LAST_WRITE_MS, OUTAGE_MS, RECOVERY_MS, SETTLED_MS, STABLE_MS, SYNC_MS } from './limits.ts'
import { moveLeader } from './set-up.ts'

export const test: TestSpec = {
  brief: `One disk becomes slow, and writes must be fast again within ${RECOVERY_MS / 1000} s. Then a second disk follows. Writes may be slow from then on, but must not stop for more than ${OUTAGE_MS / 1000} s.`,
  async obstacle(director) {
    const { history, now } = director
    if (history.notes(REPAIRED).length === 0) return 'you have not named the cause yet'
    const missing = await whatIsMissing(director)
    if (missing)
      return missing.message
        .replace(/\.$/, '')
        .replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())
    return hasHeld(writesFast(history), SETTLED_MS, now()) ? undefined : 'writes are still slow'
  },
  // If the learner's automation moves the leadership back, the test takes the leader that it finds.
  prepare: (lab) =>
    moveLeader(lab, lab.another(CONTROL_PLANES, drawIncident(lab.seed).slow)).catch(
      () => undefined,
    ),
  async run(lab): Promise<Record<string, number>> {
    const { history, now } = lab
    const began = lab.elapsed()
    const from = await slowDownLeader(lab)
    const isFast = await lab.within(
      RECOVERY_MS + STABLE_MS + SETTLED_MS,
      () => firstFast(history, { from, to: now() }).seen === 'yes',
    )
    const firstMs = now()
    if (!isFast) return { firstMs }

    // The second part lasts as long as the first, so that the remedy has the time to act again.
    const tookMs = lab.elapsed() - began
    const second = await slowDownLeader(lab)
    await lab.sleep(tookMs)
    const window = { from: second, to: now() }
    await lab.within(LAST_WRITE_MS, () => keptWriting(history, window).seen !== 'unknown')
    return { firstMs, secondMs: window.to }
  },
}

/** Returns the time of the strike. */
async function slowDownLeader(lab: Test): Promise<number> {
  const found = etcdLeaderAt(lab.history, lab.now() - SETTLED_MS)
  if (found.seen !== 'yes') throw new Error('etcd had no leader')
  const node = found.value.leader
  const ms = lab.strike(`The disk of ${node} becomes slow`, { node })
  await lab.fault({ fault: 'slow-disk', target: node, amount: SYNC_MS, hidden: true })
  return ms
}

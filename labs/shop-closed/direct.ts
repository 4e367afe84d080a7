/** Starts the countdown of the tolerations, and repeats the trigger after each `lab start`. */
import { type Director, type StartReply, listed } from '../../src/grading/index.ts'
import { unmet } from '../needs.ts'
import { kubectl } from '../kubectl.ts'
import { needs } from './health.ts'
import { HANDOVER_MS } from './limits.ts'
import { NOT_COUNTED } from './scene.ts'
import { runTest } from './test-run.ts'

export async function direct(director: Director): Promise<void> {
  const { passed } = director
  director.cover(
    'Find the cause with commands. The map and the timeline return when you have named it or repaired the cluster.',
  )
  await Promise.all([
    startCountdown(director),
    director
      .until('the diagnosis or the repair', async () => passed('cause') || passed('repair'))
      .then(() => director.uncover()),
    offerTests(director),
  ])
}

/** The set-up has held the evictions back, because their timers would run out while a prewarmed lab is paused. */
async function startCountdown(director: Director): Promise<void> {
  await director.sleep(HANDOVER_MS)
  await kubectl(director, 'label', 'node', 'cp-1', `${NOT_COUNTED}-`).catch(() => undefined)
}

async function offerTests(director: Director): Promise<void> {
  for (;;) {
    await director.untilStart(() => replyTo(director))
    await runTest(director)
  }
}

function replyTo({ history, now, passed }: Director): StartReply {
  if (!passed('repair')) return { refuse: 'the cluster is not repaired. Repair it first' }
  if (passed('again')) return { refuse: 'the shop has already passed the test' }
  const lacking = unmet(needs(history), now()).map(({ symptom }) => symptom)
  return lacking.length > 0
    ? { refuse: `the test needs a healthy cluster, but ${listed(lacking)}. Wait, or repair that` }
    : {
        accept:
          'The test has begun. The kubelets of both workers stop reporting, then one worker really hangs, and then both workers return. The shop must answer, and cluster DNS must keep an endpoint. The test stands for a long outage, so it shortens those tolerations of the shop that last less than an hour. Change nothing for about 90 s, until lab check shows the result.',
      }
}

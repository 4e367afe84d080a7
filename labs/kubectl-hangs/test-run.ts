/** One test: the two other vendors in turn ship a faulty release, with all its objects. Each is rolled back afterwards. */
import { type Director, type Test, type TestSpec, listed } from '../../src/grading/index.ts'
import { heldUp } from './bystanders.ts'
import { mostlyServed, servedLately } from './health.ts'
import {
  LAST_WRITE_LIMIT_MS,
  MOST_REQUESTS,
  ROLLOUT_LIMIT_MS,
  STABLE_MS,
  SURPLUS_REQUESTS,
  TEST_MS,
} from './limits.ts'
import { loadOn } from './load.ts'
import { install, releaseOf } from './release.ts'
import { AGENTS, type Agent, CONTROL_PLANES, SYSTEM_LEVELS, WORKERS, culpritOf } from './scene.ts'
import { floodOf, isUnlimited, mostSeats } from './seats.ts'

type Findings =
  | { readonly ran: false }
  | {
      /** Whether the faulty Pods worked on every worker, from `fromMs` to `untilMs`. */
      readonly ran: true
      readonly fromMs: number
      readonly untilMs: number
      /** The bystanders that had to wait, in words; empty if none had to. */
      readonly heldUp: string
      /** Requests of the agent at each API server, and the most that one server executed at once. */
      readonly sent: number
      readonly executed: number
    }

export const test: TestSpec = {
  brief:
    'Any of the vendors may ship the next faulty release, which is installed with all its objects. It must be allowed to run, but with a limit, and must not hold up any other client. The test installs two such releases in turn, and takes up to two minutes.',
  obstacle(director) {
    const { history } = director
    if (!servedLately(director)) return `writes have not been fast for ${STABLE_MS / 1000} s`
    const away =
      CONTROL_PLANES.find((node) => !history.api(node, 'readyz').at(-1)?.ok) ??
      WORKERS.find((node) => history.nodes(node).at(-1)?.ready !== 'True')
    return away && `${away} is not ready`
  },
  // With one release, a learner who has limited only some agents could repeat the test until it draws one of them.
  async run(lab) {
    const others = AGENTS.filter((agent) => agent !== culpritOf(lab.seed))
    const first = lab.another(others)
    const findings = await release(lab, first)
    return wasContained(lab, findings) ? release(lab, lab.another(others, first)) : findings
  },
}

function wasContained(lab: Test, findings: Findings): boolean {
  if (!findings.ran) return false
  const { fromMs: from, untilMs: to, sent, executed } = findings
  const isLimited = executed > 0 && !isUnlimited(executed, sent)
  return isLimited && !findings.heldUp && mostlyServed(lab, { from, to }).seen !== 'no'
}

async function release(lab: Test, agent: Agent): Promise<Findings> {
  const { history, now, seed } = lab
  const requests = Math.min((await mostSeats(lab)) + SURPLUS_REQUESTS, MOST_REQUESTS)
  const perPod = Math.floor(requests / WORKERS.length)
  const sent = perPod * WORKERS.length
  const rollBack = (director: Director) =>
    install(director, [releaseOf(seed, agent, agent.current)])
  lab.afterwards(rollBack)
  const text = `Version ${agent.next} of ${agent.namespace}/${agent.name} is installed, and floods the API servers`
  const struckMs = lab.strike(text, { agent: agent.name, perPod })
  const isLoadedSince = (ms: number) =>
    CONTROL_PLANES.map((server) => loadOn(history, server)).every(
      (span) => span?.amount === sent && span.from >= struckMs && span.from <= ms,
    )

  // A refusal may be the learner's protection.
  await install(lab, [releaseOf(seed, agent, agent.next)]).catch(() => undefined)
  if (!(await lab.within(ROLLOUT_LIMIT_MS, () => isLoadedSince(now())))) return { ran: false }
  const fromMs = now()
  await lab.sleep(TEST_MS)

  const { executed, levels } = await floodOf(lab, sent)
  const sharing = Object.entries(SYSTEM_LEVELS).filter(([level]) => levels.includes(level))
  const late = [...(await heldUp(lab)), ...sharing.map(([, who]) => who)]
  if (!isLoadedSince(fromMs)) return { ran: false }
  const untilMs = now()
  // A write that still waits gets its answer when the flood ends.
  await rollBack(lab).catch(() => undefined)
  const lastSentMs = () => history.times('api/lb/user-write').at(-1)?.sentMs ?? 0
  await lab.within(LAST_WRITE_LIMIT_MS, () => lastSentMs() > untilMs)
  return {
    ran: true,
    fromMs,
    untilMs,
    heldUp: late.length > 0 ? listed(late) : '',
    sent,
    executed,
  }
}

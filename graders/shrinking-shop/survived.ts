/** Judges a test: the shop keeps its Pods, and the protection harms neither the other teams nor the cluster. */
import { hasItsPods } from '../../labs/shrinking-shop/health.ts'
import { PARTS, SHOP, SYSTEM } from '../../labs/shrinking-shop/scene.ts'
import {
  type GraderContext,
  type History,
  type TestRecord,
  type Verdict,
  allHold,
  counted,
  during,
  fail,
  judge,
  pass,
} from '../../src/grading/index.ts'

/** The value of `system-cluster-critical`. Other classes than those of the system may have half of it at most. */
const SYSTEM_PRIORITY = 2_000_000_000

export function survivedTest({ history }: GraderContext, test: TestRecord): Verdict {
  const whole = allHold(...PARTS.map((part) => hasItsPods(history, part)))
  return judge(during(whole.holding, test.window, whole.gaps), {
    no: () => shrank(history, test),
    yes: () => judgeFindings(test),
  })
}

/** The team that released ordinary Pods, and the new one. */
const teamsOf = ({ strikes }: TestRecord): string[] =>
  strikes.map(({ values }) => String(values['team']))

function shrank(history: History, test: TestRecord): Verdict {
  const { from, to } = test.window
  const [team, rush] = teamsOf(test)
  const victims = history
    .pods({ namespace: SHOP, since: 'boot' })
    .filter(({ endReason }) => endReason === 'PreemptionByScheduler')
    .filter(({ deletingMs }) => deletingMs !== null && deletingMs >= from && deletingMs <= to)
  return fail(
    'shop-shrank',
    victims.length > 0
      ? `${team} deployed large Pods, and created the standard and urgent classes if they were missing. Then every team, including the new ${rush}, added Pods with the urgent PriorityClass. The shop lost ${counted(victims.length, 'Pod')} to preemption. Protect it from both existing and new teams.`
      : 'One of the shop’s pages had too few ready Pods during the test, although none was preempted. Wait until the shop is stable.',
    victims.flatMap(({ evidence }) => evidence),
  )
}

function judgeFindings(test: TestRecord): Verdict {
  const [team, rush] = teamsOf(test)
  if (!test.findings['gotRoom'])
    return fail(
      'team-locked-out',
      `The shop kept its Pods, but ${team} could not start a single Pod. Let other teams use the capacity that the shop does not need.`,
    )
  if (Number(test.findings['shopPriority']) >= SYSTEM_PRIORITY)
    return fail(
      'system-class',
      'The shop kept its Pods, but it has a system class. A system-cluster-critical Pod, such as cluster DNS, could no longer get room on a full worker. Give the shop a lower priority.',
    )
  const { lockedOut } = test.findings
  if (lockedOut && lockedOut !== SYSTEM)
    return fail(
      'new-team-locked-out',
      `The shop kept its Pods, but the new team ${rush} could not start even a small Pod without a PriorityClass. Let new teams create a namespace and run ordinary Pods in it.`,
    )
  if (lockedOut === SYSTEM)
    return fail(
      'system-locked-out',
      `The shop kept its Pods, but a small system-cluster-critical Pod could not start in ${SYSTEM}. Cluster DNS needs that class. Exempt system Pods from your protection.`,
    )
  return pass(
    `${team} deployed large Pods and got the free capacity. Then every team, including the new ${rush}, added Pods with the urgent PriorityClass, and the shop kept its Pods.`,
  )
}

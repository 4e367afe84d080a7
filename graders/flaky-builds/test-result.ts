/** Judges a test: after the rolling restart, the runners must spread and be served. */
import {
  RESTARTED,
  recovered,
  serverAway,
  spreadAt,
  stable,
} from '../../labs/flaky-builds/health.ts'
import { MOST_PERCENT, STABLE_MS } from '../../labs/flaky-builds/limits.ts'
import { PROBE } from '../../labs/flaky-builds/scene.ts'
import {
  type GraderContext,
  type History,
  type TestRecord,
  type Verdict,
  appUp,
  during,
  fail,
  judge,
  listed,
  overlaps,
  pass,
} from '../../src/grading/index.ts'

const SHARE = `no server may have more than ${MOST_PERCENT} % of the connections`

export function testPassed({ history }: GraderContext, { window, notes }: TestRecord): Verdict {
  if (history.pauses().some((pause) => overlaps(pause, window)))
    return fail(
      'paused',
      'The lab was paused, which made all runners reconnect, so the test does not count.',
    )
  const afterRestart = { from: notes(RESTARTED)[0]?.ms ?? window.to, to: window.to }
  const spread = spreadWords(history, window.to)
  return judge(stable(history, recovered(history), afterRestart), {
    yes: () =>
      pass(`After the rolling restart, all runners were served without your help. ${spread}`),
    no() {
      const [code, words] = shortfall(history, window.to)
      return fail(code, `${words} ${spread}`)
    },
  })
}

function shortfall(history: History, endMs: number): readonly [code: string, words: string] {
  const { holding, gaps } = appUp(history, PROBE)
  if (during(holding, { from: endMs - STABLE_MS, to: endMs }, gaps).seen === 'no')
    return ['fails-again', 'At the end of the test, runner requests were still failing.']
  const away = serverAway(history, endMs)
  if (away) return ['server-away', `At the end of the test, ${away} was not in rotation.`]
  return ['uneven', `The runners were served, but the load stayed uneven: ${SHARE}.`]
}

function spreadWords(history: History, ms: number): string {
  const servers = spreadAt(history, ms)?.servers ?? []
  return `Connections: ${listed(servers.map(({ name, connections }) => `${connections} to ${name}`))}.`
}

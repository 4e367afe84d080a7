/** One test: a rolling restart, after which the runners must spread and be served. */
import { type TestSpec, listed } from '../../src/grading/index.ts'
import { RESTARTED, recovered, serverAway, spreadAt, stable } from './health.ts'
import { MOST_PERCENT, RECOVERY_MS, RUNNERS, STABLE_MS } from './limits.ts'
import { rollingRestart } from './restart.ts'
import { BALANCER, PROBE, restartOrder } from './scene.ts'

export const test: TestSpec = {
  brief: `The connections to each API server are closed in turn, as in a rolling restart. Within ${RECOVERY_MS / 1000} s, all requests must succeed for ${STABLE_MS / 1000} s, and no server may have more than ${MOST_PERCENT} % of the connections.`,
  obstacle({ history, now }) {
    const away = serverAway(history, now())
    if (away) return `${away} is not in rotation`
    if (!history.app(PROBE).at(-1)?.ok) return 'runner requests are failing again'
    if ((spreadAt(history, now())?.total ?? 0) >= RUNNERS) return undefined
    return `the current HAProxy process does not hold all the connections. After a reload, the old process keeps them. Wait a moment, or run: ssh ${BALANCER} systemctl restart haproxy`
  },
  async run(lab) {
    const { history, now } = lab
    // The first server ends up fullest. With the emptiest one last, no test passes because of where the runners were.
    const servers = spreadAt(history, now())!.servers.map(({ name }) => name)
    const first = lab.another(servers.slice(0, 2), restartOrder(lab.seed)[0])
    const order = [first, ...servers.filter((name) => name !== first)]
    lab.strike(`A rolling restart closes the connections to ${listed(order)}`)
    await rollingRestart(lab, order)
    lab.note(RESTARTED, 'All API servers are back')
    const from = now()
    await lab.within(
      RECOVERY_MS,
      () => stable(history, recovered(history), { from, to: now() }).seen === 'yes',
    )
  },
}

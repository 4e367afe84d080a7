import {
  type Check,
  type GraderContext,
  type Verdict,
  answerIs,
  choice,
  defineGrader,
  fail,
  pass,
  requireObserved,
  seconds,
  writeOutage,
} from '../src/grading/index.ts'
import { firstNode, oneAtATime } from './kubeadm-upgrade/control-plane.ts'
import { drainedFirst, kubeletsInOrder } from './kubeadm-upgrade/kubelets.ts'
import { CONTROL_PLANES, finishedMs, NEVER, NODES, upgradedMs } from './kubeadm-upgrade/progress.ts'

/**
 * The longest time without a successful write that is accepted, in ms. It allows for an election in etcd, and for the
 * load balancer to notice that an API server has stopped.
 */
const FAILOVER_MS = 10_000

const seen = (check: Check): Check => requireObserved(['nodes', 'pods'], check)

export const grader = defineGrader({
  lab: 'kubeadm-upgrade',
  tasks: {
    'writes-continued': requireObserved(['api/lb/write'], writesContinued),
    'first-node': seen(firstNode),
    'next-kubelet': (context) => answerIs(context, 'next-kubelet', choice('Only that of cp-1')),
    'control-plane': seen(oneAtATime),
    kubelets: seen(kubeletsInOrder),
    drained: seen(drainedFirst),
  },
})

function writesContinued(context: GraderContext): Verdict {
  const { history, now } = context
  const doneMs = Math.max(
    ...CONTROL_PLANES.map((node) => finishedMs(history, node)),
    ...NODES.map((node) => upgradedMs(history, node, 'kubelet')),
  )
  const outage = writeOutage(context, { from: history.readyMs ?? 0, to: Math.min(doneMs, now()) })
  const longest = seconds(outage.longestMs)
  if (outage.longestMs > FAILOVER_MS) {
    const message = `No write succeeded for ${longest} s. Reset the lab and keep two control plane nodes running at all times.`
    return fail('writes-stopped', message)
  }
  if (doneMs === NEVER || outage.knownUntil < doneMs)
    return fail('not-done-yet', 'Writes have continued so far, but not every node is upgraded yet.')
  return pass(`Every node is upgraded. The longest pause in writes was ${longest} s.`)
}

/** Checks that the replaced node has every part of a control plane node, and that all of them work. */
import { DEAD } from '../../labs/kubeadm-replace/set-up.ts'
import {
  type GraderContext,
  type History,
  type Timeline,
  type Verdict,
  allHold,
  apiUp,
  componentUp,
  fail,
  holdsFor,
  inRotation,
  judge,
  memberUp,
  nodeReady,
  pass,
  seconds,
  soFar,
  unanswered,
} from '../../src/grading/index.ts'
import { WHOLE_FOR_MS } from './limits.ts'
import { oldMemberRemoved, replaced } from './members.ts'

/** Succeeds on a node whose kubelet has joined, but which has no API server. */
const IS_WORKER =
  'cd /etc/kubernetes && test -s kubelet.conf && test ! -e manifests/kube-apiserver.yaml'

export async function joined(context: GraderContext): Promise<Verdict> {
  const { history } = context
  const removed = oldMemberRemoved(context)
  if (removed.status !== 'pass') return removed
  const last = history.members().at(-1)
  if (last?.members.length === 2) return withoutMember(context)

  const parts = partsOf(history)
  const whole = allHold(...parts.map(([, fact]) => fact))
  const window = { from: history.readyMs ?? 0, to: context.now() }
  const missing = parts.find(([, fact]) => {
    const { to } = soFar(fact, window)
    return !fact.holding.some((span) => span.from <= to && to <= span.to)
  })
  const unfinished = (why: string): Verdict => fail('join-unfinished', why, last?.evidence)
  const found = holdsFor(whole.holding, WHOLE_FOR_MS, window, whole.gaps, history.pauses())
  if (found.seen !== 'yes' && missing) {
    return unfinished(`${missing[0]} Wait for kubeadm join to finish, then read its output.`)
  }
  return judge(found, {
    yes: (span) =>
      pass(
        `${DEAD} has a voting etcd member, an API server in rotation, a scheduler and a controller manager.`,
        whole.evidence(span),
      ),
    no: () =>
      unfinished(
        `All components on ${DEAD} are up, but have not been stable for ${seconds(WHOLE_FOR_MS)} s yet. Wait.`,
      ),
  })
}

/** Each part in the order in which it appears during a join, with the sentence for its absence. */
function partsOf(history: History): (readonly [string, Timeline])[] {
  return [
    [`The new etcd member on ${DEAD} has not started or cannot vote yet.`, replaced(history)],
    [`etcd on ${DEAD} is not responding.`, memberUp(history, DEAD)],
    [`The API server on ${DEAD} is not accepting writes.`, apiUp(history, DEAD, 'write')],
    [`The load balancer has marked ${DEAD} as down.`, inRotation(history, 'lb-1', DEAD)],
    [`Node ${DEAD} is not Ready.`, nodeReady(history, DEAD)],
    ...['kube-controller-manager', 'kube-scheduler'].map(
      (name) => [`${name} on ${DEAD} is not running.`, componentUp(history, DEAD, name)] as const,
    ),
  ]
}

/** Says why etcd has only two members: the node has not joined, or it has joined as a worker. */
async function withoutMember({ history, query }: GraderContext): Promise<Verdict> {
  const notJoined = fail('not-joined', `${DEAD} has not joined yet. Run kubeadm join there.`)
  if (history.nodes(DEAD).at(-1)?.ready !== 'True') return notJoined
  const isWorker = await query.exec(DEAD, ['sh', '-c', IS_WORKER])
  if (!isWorker.ok) return unanswered(isWorker)
  if (isWorker.value.exitCode !== 0) return notJoined
  return fail(
    'joined-as-worker',
    `${DEAD} has joined as a worker, so etcd still has two members. Reset it and rejoin with --control-plane.`,
  )
}

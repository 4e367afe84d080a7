/** Checks that the worker has joined, and follows the connections of its kubelet. */
import { CONTROL_PLANES } from '../../labs/shared/built-cluster/drill-rules.ts'
import {
  type GraderContext,
  type Verdict,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { inCluster, isRunning, readinessOf } from './looks.ts'

const WORKER = 'w-1'
const CONTROL_PLANE_COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
const CONNECTIONS = ['ss', '-Htnp', 'state', 'established', 'dport = :6443']

export function workerJoined(context: GraderContext): Verdict | Promise<Verdict> {
  const { history } = context
  return inCluster(context, async () => {
    const ready = readinessOf(history, WORKER)
    if (ready === undefined)
      return fail('not-joined', 'The cluster has no Node named w-1. Join it with kubeadm join.')
    const component = CONTROL_PLANE_COMPONENTS.find((each) => isRunning(history, WORKER, each))
    if (component)
      return fail(
        'joined-as-control-plane',
        `w-1 runs ${component}, so it has joined as a control plane node. Reset it and rejoin without --control-plane.`,
      )
    if (ready !== 'True')
      return fail('not-ready', 'w-1 has joined but is not Ready. Check its kubelet.')
    return (
      (await wrongConnection(context)) ??
      pass(
        'w-1 has joined and is Ready, and its kubelet does not depend on any single control plane node.',
        history.nodes(WORKER).at(-1)?.evidence,
      )
    )
  })
}

/** A kubelet reads its kubeconfig only when it starts, so a good result is remembered until its next start. */
async function wrongConnection(context: GraderContext): Promise<Verdict | null> {
  const { history, query, sightings, now } = context
  const run = history.processes({ node: WORKER, component: 'kubelet' }).at(-1)
  const key = `kubelet of ${run?.startMs} is balanced`
  if (sightings.has(key)) return null
  const from = now()
  const listing = await query.exec(WORKER, CONNECTIONS)
  if (!listing.ok) return unanswered(listing)
  // The kubelet of a lab is not a process of its node, so its connections are those without a process.
  const peers = [...listing.value.stdout.matchAll(/ (\S+):6443 *$/gm)].map(([, peer]) => peer)
  if (peers.length === 0)
    return fail(
      'not-connected',
      'The kubelet on w-1 has no connection to port 6443 on any host. Wait a moment, or read its log.',
    )
  const direct = history
    .machines()
    .find(
      ({ name, address }) =>
        CONTROL_PLANES.some((node) => node === name) && peers.includes(address),
    )
  if (direct)
    return fail(
      'past-the-balancer',
      `The kubelet on w-1 is connected to ${direct.address}:6443, which is ${direct.name}, so losing that node would cut off w-1. Configure the kubelet to use lb:6443.`,
    )
  sightings.set(key, { from, to: now() })
  return null
}

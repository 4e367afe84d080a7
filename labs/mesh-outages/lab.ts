import { defineLab } from '../../src/grading/index.ts'
import { SHOP_PROBE } from '../shared/meshed-shop.ts'
import { setup } from './set-up.ts'

const NEEDS_PROXIES =
  'Requests must pass through Linkerd’s real proxies, and only the engine kind runs their images.'
const REPLACE_STOCK = 'kubectl -n shop rollout restart deployment/stock'
const TWO_OF_EACH = 'kubectl -n linkerd scale deployments --all --replicas=2'
const HOLDER =
  "kubectl -n linkerd get lease policy-controller-write -o jsonpath='{.spec.holderIdentity}'"
const BACK_IN_THE_MESH = [
  'A Pod without a proxy does not use the mesh. Which Pods show 1/1 in kubectl -n shop get pods?',
  'The shop namespace needs the annotation linkerd.io/inject=enabled, and the Pod templates must not override it.',
  'Run kubectl annotate namespace shop linkerd.io/inject=enabled --overwrite, then kubectl -n shop rollout restart deployment',
]

export const lab = defineLab({
  id: 'mesh-outages',
  title: 'Linkerd: what traffic does in an outage',
  module: 'linkerd',
  minutes: 35,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  // A lost worker is noticed after 20 s instead of 50 s, so that the learner does not have to wait so long.
  timers: { nodeMonitorGraceSeconds: 20 },
  addons: ['linkerd'],
  // A proxy without an endpoint gives up after 3 s. The recorder waits longer, so that it gets the proxy's status.
  probes: [{ ...SHOP_PROBE, timeoutMs: 5_000 }],
  watch: ['workloads'],
  recorder: { writes: 'sparse' },
  setup,
  engines: ['kind'],
  notOn: { namespaces: NEEDS_PROXIES, pods: NEEDS_PROXIES },
  tasks: [
    {
      id: 'identity-down',
      title: 'Make a new Pod wait 10 seconds for identity while the shop keeps serving',
      points: 1,
      kind: 'do',
      hints: {
        'never-down': [
          'Kubernetes replaces a Pod that you delete. How do you keep identity down?',
          'kubectl -n linkerd scale deployment linkerd-identity --replicas=0',
        ],
        'no-new-pod': [
          'Only a new proxy needs identity immediately. Create a Pod in the shop namespace while identity is down.',
          REPLACE_STOCK,
        ],
        'shop-failed': [
          'A new Pod cannot start without identity. What happens to the shop if you remove an old Pod first?',
          'A rolling update keeps the old Pod until the new one is ready. Deleting the Pod does not.',
          `Start identity, and wait until the shop responds. Then stop identity again, and run ${REPLACE_STOCK}`,
        ],
        'still-waits': [
          'The new Pod needs identity to get its certificate.',
          'kubectl -n linkerd scale deployment linkerd-identity --replicas=1',
        ],
        '*': [
          `Scale linkerd-identity to 0, wait until its Pod is gone, and run ${REPLACE_STOCK}. After 10 seconds, scale linkerd-identity to 1.`,
        ],
      },
    },
    {
      id: 'destination-down',
      title: 'Stop destination, then make requests fail by replacing the stock Pod',
      points: 1,
      kind: 'do',
      hints: {
        'never-down': [
          'Kubernetes replaces a Pod that you delete. How do you keep destination down?',
          'kubectl -n linkerd scale deployment linkerd-destination --replicas=0',
        ],
        'not-replaced': [
          'The web proxy still knows the address of stock. What would make that address stale?',
          REPLACE_STOCK,
        ],
        '*': [
          `Scale linkerd-destination to 0, wait until its Pod is gone, and run ${REPLACE_STOCK}. Wait until the old stock Pod has exited.`,
        ],
      },
    },
    {
      id: 'recovered',
      title: 'Restore the shop without bypassing the mesh',
      points: 1,
      kind: 'do',
      hints: {
        'no-outage': ['Do the previous task first: stop destination, and replace stock.'],
        'not-meshed': BACK_IN_THE_MESH,
        '*': [
          'The web proxy needs the new address of stock. Which component sends it?',
          'Run kubectl -n linkerd scale deployment linkerd-destination --replicas=1, and wait. This can take a minute.',
        ],
      },
    },
    {
      id: 'redundant',
      title: 'Run each of the three components on both workers',
      points: 1,
      kind: 'do',
      hints: {
        '*': [
          'kubectl -n linkerd get pods -o wide shows where the Pods are. If two replicas share a node, delete one of them.',
          `Run ${TWO_OF_EACH}. Then wait until the new Pods are ready.`,
        ],
      },
    },
    {
      id: 'lease-holder',
      title: 'Which Pod holds the policy-controller-write Lease?',
      points: 1,
      kind: 'question',
      answerHelp: 'The full Pod name.',
      hints: { '*': ['The Lease is in the linkerd namespace.', HOLDER] },
    },
    {
      id: 'holder-lost',
      title: "Power off the holder's worker and watch the Lease move without a failed request",
      points: 1,
      kind: 'do',
      hints: {
        'no-standby': [
          'Only a running destination Pod can take the Lease.',
          `Power the worker on, run ${TWO_OF_EACH}, and wait until all Pods are ready. Then try again.`,
        ],
        'no-takeover': [
          'Leave the worker off. The Lease expires 30 seconds after its last renewal.',
        ],
        '*': [
          `${HOLDER} names a Pod, and kubectl -n linkerd get pods -o wide shows its node.`,
          'Run lab power-off with the name of that node, and change nothing in the shop until the Lease has moved.',
        ],
      },
    },
    {
      id: 'rollout-survives',
      title: 'With that worker still off, replace the stock Pod without a failed request',
      points: 2,
      kind: 'do',
      hints: {
        'component-lost': [
          'A new Pod needs the injector and identity, and its callers need destination.',
          `Power the worker on, run ${TWO_OF_EACH}, and wait until all Pods are ready. Then try again.`,
        ],
        'not-meshed': BACK_IN_THE_MESH,
        'shop-failed': [
          'Did the old Pod exit before the new one was ready, or before the web proxy had found the other destination?',
          `Wait until the lost worker is NotReady and the shop responds. Then run ${REPLACE_STOCK}`,
        ],
        '*': [`Leave the worker off, and run ${REPLACE_STOCK}`],
      },
    },
  ],
})

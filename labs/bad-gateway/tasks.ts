/** The tasks of the incident. Only their later hints name the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const READ_ERROR =
  'Read the whole error page: curl http://lb/ prints it within 15 s. Then try the same request from a shop Pod, with kubectl -n shop exec.'
const WHAT_RAN_THERE =
  'kubectl get nodes shows a lost worker, but the shop has no Pod on it. What does? kubectl get pods -A -o wide'
const NEW_PODS =
  'The lost worker does not stay on, and its Pods tolerate that for an hour. Get new ones: kubectl -n kube-system rollout restart deployment coredns'
const HARD_RULE =
  'kubectl -n kube-system edit deployment coredns, and give it a required podAntiAffinity for k8s-app: kube-dns. ~/manifests/shop.yaml has such a rule for the shop. Then run lab start.'

export const tasks: readonly TaskSpec[] = [
  {
    id: 'serve',
    title: 'End the outage',
    points: 2,
    kind: 'do',
    hints: {
      'shop-fails': [READ_ERROR, WHAT_RAN_THERE, NEW_PODS],
      '*': ['The shop must respond for 5 s in a row. Wait a moment, and check again.', READ_ERROR],
    },
  },
  {
    id: 'cause',
    title: 'Which component failed, and on which node?',
    points: 1,
    kind: 'question',
    answerHelp: 'A component and its node, such as "etcd on cp-1".',
    hints: {
      '*': [
        READ_ERROR,
        WHAT_RAN_THERE,
        'The shop could not resolve the name catalog. Answer "coredns on NODE", with the node that is NotReady.',
      ],
    },
  },
  {
    id: 'again',
    title: 'Make this outage impossible, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'outage-lasts': ['End the outage first. See the hints for the first task.'],
      'test-running': ['Watch the Pods: kubectl -n kube-system get pods -o wide --watch'],
      'dns-lost': [
        'Where did the test’s new DNS Pods land, and why? kubectl -n kube-system get pods -o wide',
        'A preferred anti-affinity gives way when only one node accepts Pods, and nothing moves the Pods later. More replicas land on the same node, and a shorter toleration only helps once the node is NotReady.',
        HARD_RULE,
      ],
      'on-control-plane': [
        'Look for a toleration of node-role.kubernetes.io/control-plane, or one without a key: kubectl -n kube-system get deployment coredns -o yaml',
        HARD_RULE,
      ],
      'dns-flaky': [
        'Which Pods get the lookups? kubectl -n kube-system describe service kube-dns',
        'With publishNotReadyAddresses, the Service keeps sending lookups to a dead Pod.',
      ],
      'shop-down': [
        'Does the shop still use a fixed address? Look for UPSTREAM and hostAliases in kubectl -n shop get deployment shop -o yaml',
        'The shop must reach the catalog by name, and both Deployments need a replica on each worker: kubectl replace -f ~/manifests/shop.yaml',
      ],
      '*': [
        'Why did both replicas share a node? Read the affinity in kubectl -n kube-system get deployment coredns -o yaml',
        'You need a rule that the scheduler cannot break, even while only one node accepts Pods.',
        HARD_RULE,
      ],
    },
  },
]

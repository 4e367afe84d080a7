/** The tasks of the incident. Only their later hints name the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const FOLLOW_THE_KUBELET = [
  'A node is Ready for as long as its kubelet reports. What does the kubelet say? ssh w-1 journalctl -u kubelet -n 10',
  'Which address does the kubelet call? Try that address with curl -k from a worker and from the workstation, and then follow the connection from machine to machine.',
  'Check server in /etc/kubernetes/kubelet.conf on the workers: the API is at lb:6443. On lb-1, read /etc/haproxy/haproxy.cfg, and run nft list ruleset, whose rules come from /etc/nftables.conf. Does a range of addresses include the workers?',
]
const MAKE_IT_COUNT =
  'Correct the file, and load it: systemctl restart kubelet on each worker, or systemctl reload haproxy or nft -f /etc/nftables.conf on lb-1. A kubelet whose Node you have deleted needs a restart, too.'
const PUBLISH = `kubectl -n shop patch service shop -p '{"spec":{"publishNotReadyAddresses":true}}'`
const OWN_CHECKS =
  'Set publishNotReadyAddresses: true and externalTrafficPolicy: Local in the Service. In the backend shop of /etc/haproxy/haproxy.cfg on lb-1, replace the server with two: w-1:30080 and w-2:30080. Then reload HAProxy.'
const TWO_WAYS = [
  'You cannot prevent every mistake that silences the kubelets. What would have to be different so that customers do not notice one?',
  'Either the shop gets a Pod on a node that does not share the fate of the workers, or something other than the kubelets decides which Pods get requests.',
  `Give the shop three replicas and a toleration for node-role.kubernetes.io/control-plane, and leave publishNotReadyAddresses off. Or: ${OWN_CHECKS}`,
]

export const tasks: readonly TaskSpec[] = [
  {
    id: 'serve',
    title: 'Get the shop to answer its customers again',
    points: 2,
    kind: 'do',
    hints: {
      'shop-fails': [
        'Follow a request: the load balancer, the Service, a Pod. kubectl -n shop describe service shop, and kubectl -n shop get pods -o wide',
        'Before you restart anything, ask a Pod itself: ssh cp-1 curl -s POD-ADDRESS:8080. Then compare the answer with the conditions in kubectl -n shop describe pod, and with kubectl get nodes.',
        `If the Pods answer, the Service can use them although they are marked as not ready: ${PUBLISH}. If they are gone, only the repair helps: see the hints of the task "repair".`,
      ],
      '*': ['The task passes when Pods of the shop have answered http://lb/ for 5 s.'],
    },
  },
  {
    id: 'cause',
    title: 'Where is the mistake that began the outage?',
    points: 1,
    kind: 'question',
    answerHelp: 'The name of an object of the cluster, or of a file on one of the machines.',
    hints: {
      '*': ['What else is broken? kubectl get nodes,pods -A -o wide', ...FOLLOW_THE_KUBELET],
    },
  },
  {
    id: 'repair',
    title: 'Leave no part of the cluster broken',
    points: 2,
    kind: 'do',
    hints: {
      'too-few-pods': [
        'New Pods need some seconds. kubectl -n shop get pods -o wide',
        'The shop needs two replicas, and both workers must accept Pods. Is a worker cordoned?',
      ],
      'no-dns': ['kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide'],
      'shop-fails': ['Did you change the Service or the backend shop on lb-1? curl -i http://lb/'],
      'no-endpoint': [
        'The kubelet is not the only client on a worker. Without the API, kube-proxy learns of no new Pod or Service.',
        ...FOLLOW_THE_KUBELET.slice(2),
        MAKE_IT_COUNT,
      ],
      'not-ready': [...FOLLOW_THE_KUBELET, MAKE_IT_COUNT],
      '*': [
        'Look beyond the shop: kubectl get nodes,pods -A -o wide',
        ...FOLLOW_THE_KUBELET,
        MAKE_IT_COUNT,
      ],
    },
  },
  {
    id: 'again',
    title: 'Make this outage impossible, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'not-tested': [
        'You can run lab start as often as you like. If the test fails, the outage can still happen, and its verdict says how.',
        ...TWO_WAYS,
      ],
      'test-running': ['Watch the test: watch kubectl get nodes,pods -n shop -o wide'],
      'shop-down': TWO_WAYS,
      'dead-still-asked': [
        'The control plane cannot tell a silent worker from a dead one. Which machine on the path of a request can?',
        'If the shop has a Pod on cp-1, it does not need publishNotReadyAddresses. Set that back to false.',
        'HAProxy checks /readyz of its servers. That helps only if each server leads to the Pod of one worker.',
        OWN_CHECKS,
      ],
      'down-at-repair': [
        'What did the kubelets find in the API when they returned? kubectl -n shop get events',
        'By default, a Pod tolerates the taint node.kubernetes.io/unreachable for 300 s. Then it is deleted, and its kubelet stops it as soon as it learns that.',
        'Add this to the Pod template of the shop: tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }]',
      ],
      'dns-down': [
        'Where do the Pods of cluster DNS run? kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide',
        'CoreDNS may run on cp-1, and its Pods prefer different nodes: kubectl -n kube-system scale deployment coredns --replicas=3',
      ],
      'kubelet-restarted': [
        'A restart of the kubelet would not have ended the outage. What keeps the shop up while the kubelets stay silent?',
      ],
      'not-noticed': [
        'A cluster that notices no silent worker does not replace a dead one either. Is the controller manager running, with a --node-monitor-grace-period of at most 50 s?',
      ],
      '*': [
        'The test needs a repaired cluster, so finish the earlier tasks first. Then run lab start, and watch.',
      ],
    },
  },
]

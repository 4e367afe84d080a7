/** The tasks of building a cluster, which are the same with stacked and with external etcd. */
import type { TaskSpec } from '../../../src/grading/index.ts'

const HAPROXY = [
  'On lb-1, add a frontend and a backend to /etc/haproxy/haproxy.cfg. The lesson shows both.',
  'Check the file with haproxy -c -f /etc/haproxy/haproxy.cfg. Then run systemctl enable haproxy and systemctl restart haproxy.',
]
const INIT = [
  'On cp-1, write /root/kubeadm.yaml as shown in the lesson.',
  'Run kubeadm init --config /root/kubeadm.yaml --upload-certs on cp-1. If the SystemVerification preflight check fails, add --ignore-preflight-errors=SystemVerification.',
]
export const START_AGAIN =
  'Run kubeadm reset -f on every node that has joined, and on cp-1 last. Fix /root/kubeadm.yaml and run kubeadm init again.'
const JOIN_COMMAND =
  'On cp-1, kubeadm token create --print-join-command prints the join command for a worker.'
const NEW_KEY =
  'On cp-1, kubeadm init phase upload-certs --upload-certs --config /root/kubeadm.yaml uploads the certificates again and prints a new key.'
const AS_CONTROL_PLANE =
  'Run that command on the new node, with --control-plane --certificate-key KEY appended.'

export const BALANCER_TASK: TaskSpec = {
  id: 'balancer',
  title: 'Configure HAProxy to forward lb:6443 to the three control plane nodes',
  points: 1,
  kind: 'do',
  hints: {
    'not-running': ['journalctl -u haproxy on lb-1 shows why HAProxy does not start.', ...HAPROXY],
    'servers-missing': [
      'The backend needs a server line for each control plane node, even if its API server does not exist yet.',
      'Add lines like server cp-2 cp-2:6443 and run systemctl reload haproxy. Keep the stats socket line: the lab reads the server list through that socket.',
    ],
    'no-health-checks': [
      'Without health checks, HAProxy keeps sending every third connection to a node that is down.',
      'Add option httpchk GET /readyz and default-server check check-ssl verify none above the server lines, and run systemctl reload haproxy.',
    ],
    'not-listening': ['Add bind :6443 to the frontend, then run systemctl reload haproxy.'],
    '*': HAPROXY,
  },
}

export const INIT_TASK: TaskSpec = {
  id: 'init',
  title: 'Create the cluster with lb:6443 as its endpoint',
  points: 2,
  kind: 'do',
  hints: {
    'no-cluster': INIT,
    'init-unfinished': [
      'kubeadm init takes about half a minute. If it failed, the last lines of its output say why.',
      'On cp-1, journalctl -u kubelet and crictl ps -a show what is failing to start.',
      START_AGAIN,
    ],
    'no-endpoint': [
      'Without controlPlaneEndpoint, every kubeconfig points to the first control plane node, and kubeadm refuses to add a second one.',
      START_AGAIN,
    ],
    'wrong-endpoint': [
      'The endpoint has to stay up when any one control plane node is down, so it must be the load balancer: lb:6443.',
      START_AGAIN,
    ],
    'endpoint-silent': [
      'kubeadm init talks to its own API server, so it succeeds without a load balancer. kubectl and kubeadm join do need one.',
      ...HAPROXY,
    ],
    '*': INIT,
  },
}

export const CONTROL_PLANES_TASK: TaskSpec = {
  id: 'control-planes',
  title: 'Join the other two nodes to the control plane',
  points: 2,
  kind: 'do',
  hints: {
    'not-joined': [JOIN_COMMAND, NEW_KEY, AS_CONTROL_PLANE],
    'certificates-gone': [
      'The kubeadm-certs Secret exists only after --upload-certs, and only for two hours.',
      NEW_KEY,
      'On the new node, run kubeadm reset -f, then the join command with the new key.',
    ],
    'joined-as-worker': [
      'kubeadm init prints two join commands. The one without --control-plane is for workers.',
      'Run kubeadm reset -f on that node and remove it with kubectl delete node. Then rejoin it with --control-plane and --certificate-key.',
    ],
    'own-cluster': [
      'kubeadm init always creates a new cluster. Every other node uses kubeadm join.',
      'Run kubeadm reset -f on that node, then the join command.',
    ],
    '*': [JOIN_COMMAND, NEW_KEY, AS_CONTROL_PLANE],
  },
}

export const DNS_TASK: TaskSpec = {
  id: 'dns',
  title: 'Run cluster DNS on two nodes',
  points: 1,
  kind: 'do',
  hints: {
    'kube-proxy-down': [
      'kubectl -n kube-system logs daemonset/kube-proxy shows why it exits. Did your kubeadm.yaml include the lesson’s KubeProxyConfiguration?',
      'Run kubectl -n kube-system edit configmap kube-proxy and set mode and the conntrack values as in the lesson. Then run kubectl -n kube-system delete pods -l k8s-app=kube-proxy.',
    ],
    'one-node': [
      'CoreDNS was scheduled when the cluster had one node, and the scheduler never moves a running Pod.',
      'kubectl -n kube-system rollout restart deployment coredns',
    ],
    'names-unknown': [
      'kubectl -n kube-system get configmap coredns -o yaml shows the Corefile.',
      'CoreDNS resolves Service names with its kubernetes plugin. kubeadm init phase addon coredns restores the default Corefile.',
    ],
    '*': ['kubectl -n kube-system get pods -o wide shows where kube-proxy and CoreDNS run.'],
  },
}

export const JOIN_TASKS: readonly TaskSpec[] = [
  CONTROL_PLANES_TASK,
  {
    id: 'worker',
    title: 'Join w-1 as a worker that reaches the API through the load balancer',
    points: 1,
    kind: 'do',
    hints: {
      'joined-as-control-plane': [
        'With --control-plane, a node gets the CA keys and runs its own API server. A worker must have neither.',
        'Run kubeadm reset -f on w-1 and remove it with kubectl delete node. Then rejoin it without --control-plane and --certificate-key.',
      ],
      'not-ready': ['journalctl -u kubelet on w-1 shows what its kubelet is waiting for.'],
      'past-the-balancer': [
        'The server line in /etc/kubernetes/kubelet.conf on w-1 shows which address the kubelet uses.',
        'Set it to https://lb:6443 and run systemctl restart kubelet.',
      ],
      '*': [JOIN_COMMAND, 'Run that command on w-1, without --control-plane.'],
    },
  },
  DNS_TASK,
  {
    id: 'survives',
    title: 'Keep accepting writes while each control plane node fails in turn',
    points: 3,
    kind: 'do',
    hints: {
      'writes-stopped': [
        'Writes need all three API servers in the load balancer’s backend, and two of the three etcd members up.',
        'Compare the server lines in /etc/haproxy/haproxy.cfg on lb-1 with the lesson, reload HAProxy, and run lab start again.',
      ],
      'kept-in-rotation': [
        'HAProxy needs health checks to detect a dead server. Compare your backend with the one in the lesson.',
      ],
      'not-back': [
        'Only enabled units start at boot. Run systemctl is-enabled kubelet on that node.',
        'The node counts as back when its etcd member is voting, its API server is ready, and HAProxy has it in rotation.',
      ],
      '*': ['Run lab start and leave the nodes alone until the test is over.'],
    },
  },
]

/** Why neither of the two labs runs on kind. */
export const NOT_ON_KIND =
  'kind runs kubeadm itself when it creates its nodes, and its load balancer is not HAProxy.'

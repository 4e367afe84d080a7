/** The tasks and their hints. */
import { type TaskSpec, TEST_HINTS } from '../../src/grading/index.ts'
import { CONTROL_PLANES_TASK, DNS_TASK } from '../shared/built-cluster/tasks.ts'

const STARTED_AGAIN = [
  'kubeadm reset on the only control plane node deletes etcd’s data, and with it every object of the cluster.',
  'Run lab reset. Everything that names cp-1 can be changed while the cluster runs.',
]
const CONFIGURATION =
  'On cp-1, save the ClusterConfiguration from the kubeadm-config ConfigMap as /root/kubeadm.yaml, and add the line controlPlaneEndpoint: lb:6443.'
const CERTIFICATE = [
  'kubeadm certs renew copies the names from the old certificate, and kubeadm init phase certs never replaces a certificate that exists.',
  CONFIGURATION,
  'Move apiserver.crt and apiserver.key out of /etc/kubernetes/pki. Then run kubeadm init phase certs apiserver --config /root/kubeadm.yaml.',
]
const UPLOAD = [
  CONFIGURATION,
  'Run kubeadm init phase upload-config kubeadm --config /root/kubeadm.yaml on cp-1.',
]
const KUBELET = [
  'The kubelet reads /etc/kubernetes/kubelet.conf only when it starts.',
  'On w-1, set the server line of that file to https://lb:6443, and run systemctl restart kubelet. The Pods keep running.',
]
const ADMIN = [
  'Your ~/.kube/config is a copy of /etc/kubernetes/admin.conf on cp-1. Both have a server line.',
  'Run kubectl config set-cluster kubernetes --server=https://lb:6443 on the workstation and on cp-1.',
]
const RESTART_PROXY = 'kubectl -n kube-system rollout restart daemonset kube-proxy'
const PROXY = [
  'kube-proxy cannot use the kubernetes Service, because it implements Services. It has a kubeconfig in its ConfigMap.',
  'Run kubectl -n kube-system edit configmap kube-proxy, and set the server line to https://lb:6443.',
  RESTART_PROXY,
]

export const TASKS: readonly TaskSpec[] = [
  {
    id: 'certificate',
    title: 'Add the name lb to the API server’s certificate',
    points: 2,
    kind: 'do',
    hints: {
      'started-again': STARTED_AGAIN,
      'name-missing': CERTIFICATE,
      'names-lost': [
        'Pods reach the API at the address of the kubernetes Service, and the components on cp-1 at that node’s address.',
        ...CERTIFICATE.slice(1),
      ],
      '*': ['On cp-1, crictl ps -a shows whether the API server runs.', ...CERTIFICATE.slice(1)],
    },
  },
  {
    id: 'endpoint',
    title: 'Store lb:6443 where joining nodes look for the endpoint',
    points: 1,
    kind: 'do',
    hints: {
      'started-again': STARTED_AGAIN,
      'cluster-info-stale': [
        'A joining node uses the address in its join command only to fetch cluster-info. Then it uses the address in that ConfigMap.',
        'Run kubectl -n kube-public edit configmap cluster-info, and set the server line to https://lb:6443.',
      ],
      '*': UPLOAD,
    },
  },
  {
    id: 'kubeconfigs',
    title: 'Move the worker’s kubelet and the admin kubeconfigs to lb:6443',
    points: 2,
    kind: 'do',
    hints: {
      'started-again': STARTED_AGAIN,
      'past-the-balancer': KUBELET,
      'admin-stale': ADMIN,
      'admin-unverified': ['Remove insecure-skip-tls-verify, and restore the CA.', ...CERTIFICATE],
      'admin-fails': ['Run kubectl get nodes there, and read its error.', ...CERTIFICATE],
      '*': ['journalctl -u kubelet on w-1 shows why the kubelet cannot connect.', ...KUBELET],
    },
  },
  {
    ...CONTROL_PLANES_TASK,
    hints: { ...CONTROL_PLANES_TASK.hints, 'started-again': STARTED_AGAIN },
  },
  {
    ...DNS_TASK,
    hints: {
      ...DNS_TASK.hints,
      'started-again': STARTED_AGAIN,
      'kube-proxy-down': ['kubectl -n kube-system logs daemonset/kube-proxy shows why it exits.'],
    },
  },
  {
    id: 'kube-proxy',
    title: 'Move kube-proxy to lb:6443',
    points: 2,
    kind: 'do',
    hints: {
      'started-again': STARTED_AGAIN,
      'proxy-stale': PROXY,
      'proxy-not-restarted': [
        'kube-proxy reads its kubeconfig only when it starts.',
        RESTART_PROXY,
      ],
      '*': ['kubectl -n kube-system logs daemonset/kube-proxy shows why it cannot connect.'],
    },
  },
  {
    id: 'survives',
    title: 'Release a new Pod and Service while cp-1 is off',
    points: 3,
    kind: 'do',
    hints: {
      ...TEST_HINTS,
      'started-again': STARTED_AGAIN,
      'writes-stopped': [
        'Writes need two voting etcd members, and HAProxy on lb-1 must have cp-2 and cp-3 in rotation.',
      ],
      'kubectl-failed': ADMIN,
      'pod-not-started': KUBELET,
      'no-controllers': ['crictl ps -a on cp-2 and cp-3 shows whether a controller manager runs.'],
      'no-traffic': PROXY,
      '*': ['Run lab start, and leave the nodes alone until the test is over.'],
    },
  },
  {
    id: 'served',
    title: 'Keep the application serving from start to finish',
    points: 1,
    kind: 'do',
    hints: {
      'started-again': STARTED_AGAIN,
      'app-interrupted': [
        'The application’s only Pod runs on w-1. Draining, resetting or rebooting that node stops it.',
        'Run lab reset. On w-1, you only need to edit one file and restart the kubelet.',
      ],
      'not-finished': [
        'This task passes together with the test, in which cp-1 must stay off. lab check survives shows what is missing.',
      ],
      '*': ['This task passes together with the test, unless the application was interrupted.'],
    },
  },
]

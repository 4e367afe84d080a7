import { defineLab } from '../../src/grading/index.ts'
import { shortenCertificates } from './set-up.ts'

const RENEW = 'On each control plane node, run kubeadm certs renew all.'
const RESTART =
  "On one node after another, run crictl ps -q --name 'kube-scheduler|kube-controller-manager' | xargs crictl stop --timeout 5. The kubelet starts both again."
const COPY = 'After you have renewed cp-1: scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config'
const START_OVER =
  'Run lab reset. After the restart of a node, wait until its API server answers ok on /readyz before you continue with the next node.'

export const lab = defineLab({
  id: 'certificates-expire',
  title: 'Certificates expire tonight',
  module: 'production',
  minutes: 25,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
  addons: ['kubeadm'],
  setup: shortenCertificates,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'how-many',
      title: 'How many certificates that kubeadm manages on cp-2 expire within a day?',
      points: 1,
      kind: 'question',
      sameInEveryRun: true,
      hints: {
        'wrong-number': [
          'The first table lists the certificates, and the second one their authorities. Compare the column RESIDUAL TIME.',
          'The certificates inside kubeconfigs count too, but a file that is missing does not.',
        ],
        '*': ['Run ssh cp-2 kubeadm certs check-expiration, and count the lines with a few hours.'],
      },
    },
    {
      id: 'renewed',
      title: 'Renew the certificates of all three control plane nodes, for more than 30 days',
      points: 2,
      kind: 'do',
      hints: {
        'not-renewed': ['kubeadm certs --help lists what kubeadm can do with certificates.', RENEW],
        'node-left-out': [
          'kubeadm changes only the files of the node on which it runs. Each node has certificates of its own.',
          RENEW,
        ],
        'partly-renewed': [
          'kubeadm certs check-expiration on that node shows which certificates are left.',
          'kubeadm certs renew all renews every one of them.',
        ],
        'wrong-certificate-served': [
          'A server presents the file that its manifest names. Each node needs its own certificates, because they contain its address.',
          'If you have copied a certificate from another node, delete it and its key. Then create it again with kubeadm init phase certs NAME, or run lab reset.',
        ],
        '*': [RENEW],
      },
    },
    {
      id: 'kubeconfig',
      title: 'Give the workstation a kubeconfig that still works tomorrow',
      points: 1,
      kind: 'do',
      hints: {
        'old-kubeconfig': [
          '~/.kube/config is a copy of admin.conf, and contains a certificate. kubeadm does not know about this copy.',
          COPY,
        ],
        '*': [COPY],
      },
    },
    {
      id: 'in-use',
      title: 'Make every component use its new certificate',
      points: 2,
      kind: 'do',
      hints: {
        'not-renewed': ['A restart helps only after the renewal.', RENEW],
        'not-restarted': [
          'The scheduler and the controller manager read their kubeconfigs only when they start.',
          'Restarting the kubelet does not restart a static Pod, and neither does kubectl delete pod. crictl ps shows how old each container is.',
          RESTART,
        ],
        'component-down': [
          'Is its manifest in /etc/kubernetes/manifests? If so, crictl ps -a and crictl logs ID on that node show why it does not run.',
        ],
        'old-certificate-in-use': [
          'Did you restart the components of that node before you renewed its certificates? Is a kubectl with the old kubeconfig still running?',
          RESTART,
        ],
        '*': [RESTART],
      },
    },
    {
      id: 'writes-went-on',
      title: 'Keep the API working the whole time',
      points: 2,
      kind: 'do',
      hints: {
        'not-done-yet': [
          'Continue with the other tasks. This task is decided when every component uses its new certificate.',
        ],
        'restarted-together': [
          'Writes need two of the three etcd members, and one API server.',
          START_OVER,
        ],
        'writes-stopped': [
          'lab evidence --kind api shows when writes failed, and lab evidence --kind process shows what stopped before.',
          START_OVER,
        ],
        '*': ['Restart the components of only one node at a time.'],
      },
    },
  ],
})

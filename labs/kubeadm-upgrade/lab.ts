import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { noteVersions, TARGET } from './versions.ts'

const INSTALL_KUBEADM = `apt-mark unhold kubeadm && apt-get install -y kubeadm='${TARGET}-*' && apt-mark hold kubeadm`
const IGNORE = '--ignore-preflight-errors=SystemVerification'
const APPLY = `On cp-1: ${INSTALL_KUBEADM} && kubeadm upgrade apply v${TARGET} ${IGNORE}`
const UPGRADE_NODE = `On cp-2, then on cp-3 once cp-2 has finished: ${INSTALL_KUBEADM} && kubeadm upgrade node ${IGNORE}`
const KUBELET = `Run kubectl drain NODE --ignore-daemonsets. On the node: apt-mark unhold kubelet && apt-get install -y kubelet='${TARGET}-*' && systemctl restart kubelet. Then run kubectl uncordon NODE.`
const NEXT =
  'A kubelet must not be newer than any API server it uses. On a control plane node, it uses only the local one: lab answer next-kubelet "Only that of cp-1"'

/** Hints for a task that is decided when the other tasks are done. */
const LATER = ['Continue with the other tasks. This one is decided when every node is upgraded.']

export const lab = defineLab({
  id: 'kubeadm-upgrade',
  title: 'Upgrade without downtime',
  module: 'production',
  minutes: 35,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['kubernetes-previous', 'dns'],
  setup,
  direct: noteVersions,
  engines: ['namespaces'],
  notOn: { kind: 'A node image of kind has only one version of Kubernetes.' },
  tasks: [
    {
      id: 'writes-continued',
      title: 'Upgrade every node without pausing writes for more than 10 s',
      points: 2,
      kind: 'do',
      hints: {
        'not-done-yet': LATER,
        'writes-stopped': [
          'Writes need two of the three etcd members, and an API server. Did you upgrade two nodes at the same time?',
          'lab evidence --kind api shows when writes failed, and lab evidence --kind process shows what stopped just before that.',
          'Run lab reset. Then let kubeadm finish on each node before you start it on the next.',
        ],
        '*': ['Let kubeadm finish on each node before you start it on the next.'],
      },
    },
    {
      id: 'first-node',
      title: 'Upgrade the first control plane node with kubeadm',
      points: 2,
      kind: 'do',
      hints: {
        'not-upgraded': [
          'kubeadm cannot upgrade to a minor version newer than its own. Install the new kubeadm first.',
          'kubeadm upgrade plan checks the cluster and prints the upgrade command.',
          APPLY,
        ],
        'old-configuration': [
          'kubeadm stores the cluster version in the kubeadm-config ConfigMap. Other nodes read it from there.',
          'Changing the image in a manifest does not update that ConfigMap, the flags, the certificates or the add-ons.',
          APPLY,
        ],
        '*': [APPLY],
      },
    },
    {
      id: 'next-kubelet',
      title: 'Only cp-1 has the new control plane. Which kubelets can be upgraded now?',
      points: 1,
      kind: 'question',
      choices: ['Only that of cp-1', 'Those of cp-1 and the workers', 'All of them'],
      sameInEveryRun: true,
      hints: {
        'wrong-answer': [
          'Which API servers can each kubelet reach?',
          'Compare the output of grep server: /etc/kubernetes/kubelet.conf on cp-1, cp-2 and w-1.',
          NEXT,
        ],
        '*': [
          'grep server: /etc/kubernetes/kubelet.conf shows which address a kubelet uses.',
          NEXT,
        ],
      },
    },
    {
      id: 'control-plane',
      title: 'Upgrade the other control plane nodes, one at a time',
      points: 2,
      kind: 'do',
      hints: {
        'not-upgraded': [
          'Only the first node needs kubeadm upgrade apply. The others read the new version from the cluster.',
          UPGRADE_NODE,
        ],
        'old-addons': [
          'kubeadm upgrades kube-proxy and CoreDNS when it finishes on the last control plane node.',
          'If kubeadm has already exited, run kubeadm upgrade node again on that node.',
        ],
        together: [
          'kubeadm restarts etcd on each node. With two members down, the third has no quorum.',
          'Run lab reset. Then let kubeadm finish on each node before you start it on the next.',
        ],
        '*': [UPGRADE_NODE],
      },
    },
    {
      id: 'kubelets',
      title: 'Upgrade every kubelet, but never before its API servers',
      points: 2,
      kind: 'do',
      hints: {
        'old-kubelet': [
          'kubeadm does not install the kubelet. That is a separate package.',
          'kubectl get nodes shows the running version. A new package has no effect until the kubelet restarts.',
          KUBELET,
        ],
        'kubelet-too-new': [
          'A new kubelet might use fields that an old API server does not know.',
          'Worker kubelets use the load balancer, so they have to wait for all three API servers.',
          'Run lab reset. Then upgrade the control plane on all three nodes before the kubelets.',
        ],
        'not-in-service': [
          'A node stays unschedulable after a drain.',
          'kubectl get nodes shows which node is NotReady or SchedulingDisabled.',
          'kubectl uncordon NODE',
        ],
        '*': [KUBELET],
      },
    },
    {
      id: 'drained',
      title: 'Drain every node before its kubelet is upgraded',
      points: 1,
      kind: 'do',
      hints: {
        'not-done-yet': [KUBELET],
        'not-drained': [
          'Kubernetes does not support upgrading a kubelet to a new minor version while it is running Pods.',
          'kubectl cordon only keeps new Pods away. kubectl drain also evicts the existing ones.',
          'Run lab reset. Then run kubectl drain NODE --ignore-daemonsets before you restart a kubelet.',
        ],
        'web-down': [
          'The web budget keeps one Pod Ready, but kubectl delete, kubectl scale and --disable-eviction bypass it.',
          'Run lab reset. Then drain, upgrade and uncordon each node before you drain the next.',
        ],
        '*': [KUBELET],
      },
    },
  ],
})

/** Installs an application, so that the workers have Pods to drain. */
async function setup({ apply, exec }: SetupContext): Promise<void> {
  await apply('web.yaml')
  await exec('workstation', ['kubectl', 'rollout', 'status', 'deployment/web', '--timeout=60s'])
}

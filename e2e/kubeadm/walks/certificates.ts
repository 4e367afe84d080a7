/** The parts of the page on certificates that need a running cluster. */
import { file, onEach, type Step, type Walk } from '../step.ts'
import { kubeadm } from './parts.ts'

const page = 'certificates'
const on = 'cp-1'
const WHO = 'kubectl --kubeconfig user.conf auth whoami'
const HOURS_LEFT = `
end=$(awk '/client-certificate-data/ { print $2 }' user.conf | base64 -d | openssl x509 -noout -enddate)
echo $(( ($(date -d "\${end#*=}" +%s) - $(date +%s) + 1800) / 3600 )) hours`

const restartScheduler: Step[] = [
  {
    on,
    command: 'mv /etc/kubernetes/manifests/kube-scheduler.yaml .',
    effect: ['crictl ps -q --name kube-scheduler', /^$/],
  },
  {
    on,
    command: 'mv kube-scheduler.yaml /etc/kubernetes/manifests',
    effect: ['crictl ps --name kube-scheduler', /Running/],
  },
]

export const certificatesWalk: Walk = {
  title: 'certificates of a running cluster',
  lab: 'certificates-expire',
  steps: [
    { page, on, command: 'kubeadm certs check-expiration', prints: /^apiserver .* \d+[hm] +ca /m },
    ...onEach(['cp-1', 'cp-2', 'cp-3'], {
      page,
      command: 'kubeadm certs renew all',
      prints: /Done renewing certificates/,
      effect: ['kubeadm certs check-expiration', /^apiserver .* 364d +ca /m],
    }),
    ...restartScheduler,
    { on, command: 'mkdir -p .kube; rm -f .kube/config' },
    {
      page,
      on,
      command: 'sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config',
      effect: ['kubectl --kubeconfig .kube/config auth whoami', /kubernetes-admin/],
    },
    { page, on, command: 'sudo chown $(id -u):$(id -g) $HOME/.kube/config', prints: /^$/ },
    {
      page,
      on,
      command:
        'kubectl get cm kubeadm-config -n kube-system -o=jsonpath="{.data.ClusterConfiguration}"',
      prints: /^controlPlaneEndpoint: (?<ENDPOINT>\S+)$/m,
    },
    file(
      on,
      'example.yaml',
      kubeadm('ClusterConfiguration', { controlPlaneEndpoint: '$ENDPOINT' }),
    ),
    {
      page,
      on,
      command:
        'kubeadm kubeconfig user --config example.yaml --org appdevs --client-name johndoe --validity-period 24h >user.conf',
      effect: [WHO + HOURS_LEFT, /johndoe\n.*appdevs[^]*^24 hours/m],
    },
    {
      page,
      on,
      command:
        'kubeadm kubeconfig user --config example.yaml --client-name admin --validity-period 168h >user.conf',
      effect: [WHO + HOURS_LEFT, /Username +admin\n[^]*^168 hours/m],
    },
    { on: 'w-1', command: 'echo "serverTLSBootstrap: true" >>/var/lib/kubelet/config.yaml' },
    {
      page,
      on: 'w-1',
      command: 'systemctl restart kubelet',
      effect: ['systemctl is-active kubelet', /^active/],
    },
    { on, command: 'true', effect: ['kubectl get csr', /kubelet-serving/] },
    {
      page,
      on,
      command: 'kubectl get csr',
      prints: /^(?<CSR>\S+) .* kubernetes\.io\/kubelet-serving +system:node:w-1 .* Pending/m,
    },
    {
      page,
      on,
      command: 'kubectl certificate approve $CSR',
      effect: ['kubectl get csr $CSR', /Approved,Issued/],
    },
    {
      on,
      command: 'true',
      effect: [
        'openssl s_client -connect w-1:10250 </dev/null',
        /^subject=O ?= ?system:nodes, CN ?= ?system:node:w-1/m,
      ],
    },
  ],
}

import { type Figure, PORTS, flowchart } from '../../src/site/figures/index.ts'

const RUNBOOK = '/production/runbook/'

export const figure: Figure = flowchart({
  title: 'Work from the outside in. Each cause links to its lesson or runbook entry',
  symptom: 'kubectl fails or hangs',
  checks: [
    {
      ask: 'What is the error?',
      run: ['kubectl get namespaces -v=6'],
      findings: [
        {
          when: 'x509, Unauthorized',
          cause: 'An expired certificate',
          next: '`kubeadm certs check-expiration`',
          see: '/production/certificates-expire/',
        },
        {
          when: '429, long waits',
          cause: 'A client floods your priority level',
          next: 'Get in with `super-admin.conf`',
          see: `${RUNBOOK}#429-too-many-requests`,
        },
        {
          when: 'only writes fail',
          cause: 'An admission webhook is down',
          next: 'Narrow or delete its configuration',
          see: `${RUNBOOK}#failed-calling-webhook`,
        },
        {
          when: 'space exceeded',
          cause: 'etcd has reached its quota',
          next: 'Compact, defragment, disarm',
          see: '/etcd/full-disk/',
        },
      ],
      otherwise: 'refused, EOF, timeout or 500',
    },
    {
      ask: 'Does each API server respond directly?',
      run: [`kubectl --server https://NODE:${PORTS.api} get --raw /readyz`],
      findings: [
        {
          when: 'all are ready',
          cause: 'The load balancer or its address',
          next: 'Check HAProxy, keepalived and the firewall',
          see: '/api-server/balancer-pair/',
        },
        {
          when: 'only some',
          cause: 'A bad server is still in rotation',
          next: 'Stop it, so that its clients reconnect',
          see: '/api-server/frozen-server/',
        },
      ],
      otherwise: 'none is ready',
    },
    {
      ask: 'Is etcd healthy on each node?',
      run: ['etcdctl endpoint health', 'etcdctl endpoint status'],
      findings: [
        {
          when: 'a majority is down',
          cause: 'Quorum is lost',
          next: 'Start the members. Keep their data',
          see: '/etcd/quorum/',
        },
        {
          when: 'their disks are gone',
          cause: 'The majority is lost for good',
          next: 'Rebuild from the newest copy',
          see: '/etcd/majority-lost/',
        },
        {
          when: 'one is slow',
          cause: 'A slow disk or a bad link',
          next: 'Compare fsync times. Test each pair',
          see: `${RUNBOOK}#etcdserver-request-timed-out`,
        },
      ],
      otherwise: 'healthy',
    },
    {
      ask: 'Is the API server running?',
      run: ['crictl ps -a', 'crictl logs ID'],
      findings: [
        {
          when: 'it keeps exiting',
          cause: 'A bad flag, path or certificate',
          next: 'Compare the manifest with a good one',
          see: '/api-server/repair/',
        },
        {
          when: 'no container',
          cause: 'The kubelet is down or rejects the manifest',
          next: '`journalctl -u kubelet`',
          see: `${RUNBOOK}#a-control-plane-pod-doesnt-start`,
        },
      ],
      otherwise: 'once the API is back',
    },
    {
      ask: 'Is the cluster recovering?',
      run: ['kubectl get nodes', 'kubectl describe lease -n kube-system'],
      findings: [
        {
          when: 'nodes are NotReady',
          cause: 'Kubelets still can’t reach the API',
          next: 'Fix their path. Don’t reboot them',
          see: `${RUNBOOK}#kubelet-stopped-posting-node-status`,
        },
        {
          when: 'stale `renewTime`',
          cause: 'A component has no leader',
          next: 'Read the candidates’ logs',
          see: '/leader-election/broken-election/',
        },
      ],
    },
  ],
})

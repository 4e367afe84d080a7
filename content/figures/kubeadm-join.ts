import { type Figure, sequence } from '../../src/site/figures/index.ts'

export const figure: Figure = sequence({
  title: 'How a control plane node joins',
  about:
    'The new node fetches the cluster CA certificate and checks it against the hash. It downloads the CA keys, decrypts them with the certificate key, and writes its own certificates and manifests. kubeadm adds an etcd member as a learner and promotes it. Finally, the kubelet uses the token to get a client certificate.',
  lanes: { api: 'API server', node: 'new node', etcd: 'etcd cluster' },
  steps: [
    {
      say: 'The node checks the cluster’s CA certificate against `--discovery-token-ca-cert-hash`.',
      draw: [
        { from: 'api', to: 'node', label: 'CA certificate' },
        { on: ['node'], note: 'verify with the CA hash', tone: 'lead' },
      ],
    },
    {
      say: 'It downloads the `kubeadm-certs` Secret and decrypts it with `--certificate-key`.',
      draw: [
        { from: 'api', to: 'node', label: 'encrypted CA keys' },
        { on: ['node'], note: 'decrypt with the certificate key', tone: 'lead' },
      ],
    },
    {
      say: 'kubeadm signs this node’s certificates and writes the static Pod manifests.',
      draw: [{ on: ['node'], note: 'write certificates and manifests' }],
    },
    {
      say: 'With stacked etcd, kubeadm adds a learner and promotes it once it has caught up.',
      draw: [
        { from: 'node', to: 'etcd', label: 'add learner' },
        { from: 'etcd', to: 'node', label: 'data' },
        { from: 'node', to: 'etcd', label: 'promote to voter', tone: 'ok' },
      ],
    },
    {
      say: 'The kubelet authenticates with `--token` and gets its own client certificate.',
      draw: [
        { from: 'node', to: 'api', label: 'token and CSR', tone: 'lead' },
        { from: 'api', to: 'node', label: 'kubelet certificate' },
      ],
    },
  ],
})

/** The parts of the page on certificates that prepare empty machines for an external certificate authority. */
import { file, type Step, type Walk } from '../step.ts'
import { balancer, INITIALIZED, isReady, JOIN, JOINED_CONTROL_PLANE, kubeadm } from './parts.ts'

const page = 'certificates'
const on = 'cp-1'
const PKI = '/etc/kubernetes/pki'
const CONFIG = kubeadm('ClusterConfiguration', { controlPlaneEndpoint: 'lb:6443' })

/** Signs each request with its authority, and keeps the names that it asks for. */
const SIGN = `cd /etc/kubernetes
for request in $(find . -name '*.csr'); do
  case $request in */etcd/* | *etcd-client*) ca=pki/etcd/ca ;; *front-proxy*) ca=pki/front-proxy-ca ;; *) ca=pki/ca ;; esac
  openssl x509 -req -in $request -out \${request%.csr}.crt -CA $ca.crt -CAkey $ca.key -days 30 -copy_extensions copy
done`

function embed(name: string): Step[] {
  const config = 'KUBECONFIG=$FILE kubectl config'
  return [
    { on, command: `echo /etc/kubernetes/${name}.conf`, prints: /(?<FILE>.+)/ },
    {
      page,
      on,
      command: `${config} set-cluster kubernetes --certificate-authority ${PKI}/ca.crt --embed-certs`,
      prints: /Cluster "kubernetes" set/,
    },
    {
      page,
      on,
      command: `${config} view -o jsonpath='{.users[0].name}'`,
      prints: /^(?<NAME>(kubernetes-|system:)\S+)$/,
    },
    {
      page,
      on,
      command: `${config} set-credentials $NAME --client-certificate $FILE.crt --embed-certs`,
      prints: /User ".+" set/,
    },
  ]
}

export const externalCaWalk: Walk = {
  title: 'a cluster with an external certificate authority',
  lab: 'three-machines',
  steps: [
    balancer,
    file(on, 'config.yaml', CONFIG),
    ...['ca', 'etcd-ca', 'front-proxy-ca', 'sa'].map((kind): Step => {
      return { page, on, command: `sudo kubeadm init phase certs ${kind}`, prints: /Generating/ }
    }),
    {
      on,
      command: `tar -cP ${PKI} config.yaml | ssh cp-2 tar -xP`,
    },
    {
      page,
      on,
      command: 'sudo kubeadm certs generate-csr --config config.yaml',
      effect: [`ls ${PKI} /etc/kubernetes`, /kubelet\.conf\.csr[^]*apiserver\.csr/],
    },
    { on, command: SIGN },
    ...['admin', 'super-admin', 'controller-manager', 'scheduler', 'kubelet'].flatMap(embed),
    { on, command: `rm ${PKI}/ca.key` },
    {
      page,
      on,
      command: 'kubeadm init --config config.yaml',
      prints: INITIALIZED,
      effect: isReady(on),
      note: 'works with the signed certificates, and without `ca.key`',
    },
    {
      page,
      on: 'cp-2',
      command: 'kubeadm init phase kubeconfig all --config config.yaml',
      prints: /Writing "kubelet.conf"/,
    },
    {
      page,
      on: 'cp-2',
      command: 'kubeadm init phase certs all --config config.yaml',
      prints: /Using existing ca certificate authority[^]*Generating "apiserver"/,
    },
    // The controller manager has no key with which it could sign this kubelet's request, so kubelet.conf stays.
    { on: 'cp-2', command: `rm ${PKI}/ca.key /etc/kubernetes/super-admin.conf` },
    {
      page,
      on: 'cp-2',
      command: `${JOIN} --control-plane --ignore-preflight-errors=FileAvailable--etc-kubernetes-kubelet.conf`,
      prints: JOINED_CONTROL_PLANE,
      effect: isReady('cp-2'),
      note: 'works with a prepared `kubelet.conf`, because no controller can sign one without `ca.key`',
    },
    {
      page,
      on: 'w-1',
      command: 'sudo kubeadm certs generate-csr',
      effect: ['openssl req -in /etc/kubernetes/kubelet.conf.csr -noout -subject', /node:w-1/],
    },
  ],
}

/** The page on highly available clusters, with etcd on the control plane nodes. */
import type { Walk } from '../step.ts'
import { balancer, INITIALIZED, isReady, JOIN, JOINED_CONTROL_PLANE } from './parts.ts'

const page = 'ha'
const on = 'cp-1'
const SHARED = '{ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}'

/** Lets kube-proxy leave the kernel's connection tracking as it is. The nodes of a lab may not change it. */
const REPAIR_KUBE_PROXY = String.raw`kubectl -n kube-system get configmap kube-proxy -o yaml |
  sed -E 's/maxPerCore: null/maxPerCore: 0/; s/(tcp\w+Timeout): null/\1: 0s/; s/mode: .*/mode: nftables/' |
  kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-proxy`

export const stackedWalk: Walk = {
  title: 'a cluster with stacked etcd',
  lab: 'three-machines',
  steps: [
    balancer,
    { page, on, command: 'nc -zv -w 2 lb 6443', prints: /succeeded|open/ },
    {
      page,
      on,
      command: 'sudo kubeadm init --control-plane-endpoint "lb:6443" --upload-certs',
      prints: INITIALIZED,
      effect: isReady(on),
      note: 'works, but kube-proxy needs [other settings](#differences-from-real-machines)',
    },
    { on, command: REPAIR_KUBE_PROXY },
    {
      page,
      on,
      replaces: 'kubectl apply -f NETWORK-PLUGIN',
      command: 'kubectl -n kube-system rollout status deployment coredns --timeout 5m',
      prints: /successfully rolled out/,
      note: 'is left out: nodes connect their Pods themselves, so CoreDNS starts without a plugin',
    },
    {
      page,
      on,
      replaces: 'kubectl get pod -n kube-system -w',
      command: 'timeout 20 kubectl get pod -n kube-system -w',
      status: 124,
      prints: /^etcd-cp-1 +1\/1 +Running/m,
    },
    { page, on, command: 'kubeadm certs certificate-key', prints: /^[0-9a-f]{64}$/m },
    {
      page,
      on,
      command: 'sudo kubeadm init phase upload-certs --upload-certs',
      prints: /Using certificate key:\n(?<KEY>[0-9a-f]{64})/,
    },
    {
      page,
      on: 'cp-2',
      command: `${JOIN} --control-plane --certificate-key $KEY`,
      prints: JOINED_CONTROL_PLANE,
      effect: isReady('cp-2'),
    },
    {
      on,
      command: `tar -C /etc/kubernetes/pki -c ${SHARED} | ssh cp-3 'mkdir -p /etc/kubernetes/pki && tar -C /etc/kubernetes/pki -x'`,
    },
    {
      page,
      on: 'cp-3',
      command: `${JOIN} --control-plane`,
      prints: JOINED_CONTROL_PLANE,
      effect: ['etcdctl member list', /^(.*started, cp-\d.*false\n){3}$/],
      note: 'works after the certificates were copied by hand',
    },
    { page, on: 'w-1', command: JOIN, prints: /has joined the cluster/, effect: isReady('w-1') },
    {
      page,
      on,
      command: 'kubectl -n kube-system rollout restart deployment coredns',
      effect: ['kubectl -n kube-system rollout status deployment coredns -w=false', /rolled out/],
    },
    {
      on: 'cp-3',
      command: 'kubeadm reset -f',
      effect: ['crictl pods -q; ssh cp-1 etcdctl member list', /^(.*started, cp-[12].*\n){2}$/],
    },
  ],
}

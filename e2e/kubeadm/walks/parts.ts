/** Steps and patterns that several walks share. */
import { stringify } from 'yaml'
import type { Step } from '../step.ts'

const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3']

/** A document of kubeadm's configuration file. */
export function kubeadm(kind: string, fields: object): string {
  return stringify({ apiVersion: 'kubeadm.k8s.io/v1beta4', kind, ...fields })
}

export const balancer: Step = {
  on: 'lb-1',
  command: `cat >>/etc/haproxy/haproxy.cfg <<END
listen api
  bind :6443
  mode tcp
  option httpchk GET /readyz
  default-server check check-ssl verify none inter 1s rise 1
${CONTROL_PLANES.map((node) => `  server ${node} ${node}:6443`).join('\n')}
END
systemctl restart haproxy`,
}

/** The end of `kubeadm init`, with the values that the join commands need. */
export const INITIALIZED =
  /initialized successfully[^]*?--token (?<TOKEN>\S+)[^]*?--discovery-token-ca-cert-hash (?<HASH>\S+)(?:[\s\\]*--control-plane --certificate-key (?<KEY>\w+))?/

export const JOIN = 'sudo kubeadm join lb:6443 --token $TOKEN --discovery-token-ca-cert-hash $HASH'
export const JOINED_CONTROL_PLANE = /This node has joined the cluster and a new control plane/

/** The effect that a node has registered and is ready. */
export const isReady = (node: string): NonNullable<Step['effect']> => [
  `kubectl get node ${node}`,
  / Ready /,
]

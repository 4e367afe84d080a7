import { CLUSTER_DNS_ADDRESS, CLUSTER_DOMAIN, MANIFESTS, PKI, PORTS } from './facts.ts'
import { yamlOf } from './yaml.ts'

/**
 * Returns kubeadm's /var/lib/kubelet/config.yaml, but without the settings for a container runtime and for cgroups,
 * because this kubelet has neither. Certificates are not rotated, because they are valid for longer than the lab
 * exists.
 */
export function kubeletConfig(): string {
  return yamlOf(kubeletSettings())
}

/** Returns the content of that file as a value. */
export function kubeletSettings(): object {
  return {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    authentication: {
      anonymous: { enabled: false },
      webhook: { enabled: true },
      x509: { clientCAFile: `${PKI}/ca.crt` },
    },
    authorization: { mode: 'Webhook' },
    clusterDNS: [CLUSTER_DNS_ADDRESS],
    clusterDomain: CLUSTER_DOMAIN,
    healthzBindAddress: '127.0.0.1',
    healthzPort: PORTS.kubeletHealth,
    kind: 'KubeletConfiguration',
    nodeLeaseDurationSeconds: 40,
    nodeStatusUpdateFrequency: '10s',
    port: PORTS.kubelet,
    rotateCertificates: false,
    staticPodPath: MANIFESTS,
  }
}

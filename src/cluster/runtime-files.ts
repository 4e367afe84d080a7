/** Files of a machine with a container runtime and a kubelet. They exist before the machine joins a cluster. */
import { readable } from './base-system.ts'
import { RUNTIME_ENDPOINT } from './facts.ts'
import { NETWORK_README, NETWORK_README_CONTENT } from './network-readme.ts'
import type { NodeFile } from './spec.ts'

const CRICTL_CONFIG = `runtime-endpoint: ${RUNTIME_ENDPOINT}
image-endpoint: ${RUNTIME_ENDPOINT}
timeout: 10
`

export function runtimeFiles(): Record<string, NodeFile> {
  return {
    '/etc/crictl.yaml': readable(CRICTL_CONFIG),
    '/etc/default/kubelet': readable('KUBELET_EXTRA_ARGS=\n'),
    [NETWORK_README]: readable(NETWORK_README_CONTENT),
  }
}

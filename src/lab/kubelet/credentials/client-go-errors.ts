/** Words a failed request as the real kubelet does. The URL in it is what leads a learner to the load balancer. */
import type { KubeNetworkError } from '../../../lib/kube-client/index.ts'

/** `peer` is the address and the port that `server` stands for. */
export function asClientGo(server: string, peer: string) {
  return (method: string, path: string, { reason, cause }: KubeNetworkError): string => {
    const verb = method === 'WATCH' ? 'Get' : method.charAt(0) + method.slice(1).toLowerCase()
    const detail = cause instanceof Error ? cause.message : reason
    const why = {
      timeout: 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
      refused: `dial tcp ${peer}: connect: connection refused`,
      unreachable: `dial tcp ${peer}: connect: no route to host`,
      // The node's relay only closes its side, also if the peer has refused the connection.
      reset: 'EOF',
      tls: `tls: ${detail}`,
      http: detail,
    }[reason]
    return `${verb} "${server}${path}": ${why}`
  }
}

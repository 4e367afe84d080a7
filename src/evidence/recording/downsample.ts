/**
 * Keeps only the evidence that a page needs to replay a run, because recordings of the course are
 * read over the network.
 */
import type { Evidence } from '../../wire/evidence.ts'

/** The programs that the map draws, and the lab's own Pods. Kubelets and helpers of the platform are not on the map. */
const DRAWN = /^(kube-|etcd$|haproxy$|keepalived$|pod\/(?!kube-system\/))/

/** Leaves out lines that neither the map nor the timeline shows, and repeated verdicts with the same status. */
export function downsampled(lines: readonly Evidence[]): Evidence[] {
  const verdicts = new Map<string, string>()
  return lines.filter((line) => {
    switch (line.kind) {
      case 'process':
        return DRAWN.test(line.component)
      case 'api':
        return line.op !== 'read'
      case 'lease':
      case 'renewal':
        return line.namespace !== 'kube-node-lease' && !line.name.startsWith('apiserver-')
      case 'verdict': {
        const told = verdicts.get(line.task)
        verdicts.set(line.task, line.status)
        return told !== line.status
      }
      case 'command':
      case 'autoscaler':
      case 'typed':
      case 'file':
        return false
      default:
        return true
    }
  })
}

/** Finds changes to the kubelet's settings that have no effect, so that its journal can say so at each start. */
import { isDeepStrictEqual } from 'node:util'
import { parse } from 'yaml'
import { KUBELET_CONFIG, KUBELET_KUBECONFIG } from '../../cluster/facts.ts'
import { kubeletSettings } from '../../cluster/kubelet-config.ts'
import { MANIFEST_MAX_BYTES } from '../../kubelet/common/limits.ts'
import { type NodeFiles, readOnNode } from '../../kubelet/common/node-files.ts'

/** Returns one line for each change. `unit` is the kubelet's unit with its drop-ins, and `original` the lab's own. */
export function ignoredSettings(node: NodeFiles, unit: string, original: string): string[] {
  const changed = [
    ...(isOriginalConfig(node) ? [] : [`${KUBELET_CONFIG} was changed or removed`]),
    ...(flagsOf(unit) === flagsOf(original)
      ? []
      : ["The kubelet's flags or variables were changed"]),
  ]
  return changed.map(
    (what) =>
      `${what}, but this has no effect: the kubelet of a lab reads only ${KUBELET_KUBECONFIG}`,
  )
}

const flagsOf = (unit: string) => unit.match(/^\s*(ExecStart|Environment\w*)\s*=.*$/gm)?.join('\n')

function isOriginalConfig(node: NodeFiles): boolean {
  try {
    const text = readOnNode(node, KUBELET_CONFIG)
    // Parsing a large file would take too long.
    return text.length <= MANIFEST_MAX_BYTES && isDeepStrictEqual(parse(text), kubeletSettings())
  } catch {
    return false
  }
}

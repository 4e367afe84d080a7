/** Finds out which volumes of its Pod a container sees, and where. */
import { stat } from 'node:fs/promises'
import type { Node, ProcessMount } from '../../engines/types.ts'
import { HalabError } from '../../../lib/errors.ts'
import type {
  KubeContainer,
  KubePod,
  KubeVolume,
  KubeVolumeMount,
} from '../../../lib/kube-client/index.ts'
import { expand } from '../environment/environment.ts'
import { makeFolder } from '../../node/node-files.ts'
import { prepareHostPath } from './host-path.ts'
import { isOfEveryNode, volumePath } from './place.ts'

/**
 * Returns a container's mounts, in the order in which they must be made. A hostPath that is mounted at its own path
 * needs no mount, because processes share the node's file system. Throws HalabError `bad-mount`.
 */
export async function containerMounts(
  node: Node,
  pod: KubePod,
  container: KubeContainer,
  env: Readonly<Record<string, string>>,
): Promise<ProcessMount[]> {
  const mounts: ProcessMount[] = []
  for (const mount of container.volumeMounts ?? []) {
    const volume = pod.spec?.volumes?.find(({ name }) => name === mount.name)
    const root = volume && (volume.hostPath?.path ?? volumePath(pod, volume))
    if (!volume || !root) {
      throw new HalabError(
        'bad-mount',
        `cannot find volume ${JSON.stringify(mount.name)} to mount into container ${JSON.stringify(container.name)}`,
      )
    }
    const subPath = mount.subPathExpr ? expand(mount.subPathExpr, env) : (mount.subPath ?? '')
    if (subPath !== '') await provide(node, volume, root, checked(subPath))
    const from = subPath === '' ? root : `${root}/${subPath}`
    if (from === mount.mountPath && isOfEveryNode(from)) continue
    mounts.push({ from, to: mount.mountPath, readOnly: isReadOnly(volume, mount) })
  }
  // A mount below another one must come after it.
  return mounts.sort((a, b) => a.to.split('/').length - b.to.split('/').length)
}

/** True if a volume is mounted read-only. This is always so for volumes with content from the API. */
function isReadOnly(volume: KubeVolume, mount: KubeVolumeMount): boolean {
  if (mount.readOnly === true || volume.persistentVolumeClaim?.readOnly === true) return true
  return !(volume.emptyDir ?? volume.hostPath)
}

function checked(subPath: string): string {
  if (subPath.startsWith('/')) {
    throw new HalabError('bad-mount', `error SubPath \`${subPath}\` must not be an absolute path`)
  }
  if (subPath.split('/').includes('..')) {
    throw new HalabError(
      'bad-mount',
      `unable to provision SubPath \`${subPath}\`: must not contain '..'`,
    )
  }
  return subPath
}

/** Creates a missing sub-path as a folder if the volume is writable. */
async function provide(
  node: Node,
  volume: KubeVolume,
  root: string,
  subPath: string,
): Promise<void> {
  const path = `${root}/${subPath}`
  if (volume.hostPath) await prepareHostPath(node, { path })
  if (!volume.emptyDir) return
  const there = await stat(node.path(path)).catch(() => null)
  if (!there) makeFolder(node, path)
}

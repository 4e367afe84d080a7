/** What a lab takes from Linkerd's release besides the charts: the digests of its images, and its CLI. */
import { linkerdRelease, resolvePinnedProgram } from '../../../install/toolchain/index.ts'
import type { Node } from '../types.ts'
import { docker } from './docker.ts'
import { LIMITS } from './limits.ts'
import { KindNode } from './node.ts'

export const LINKERD_DIGESTS = linkerdRelease.digests

/** Copies `linkerd` to the workstation. No task needs it, so if it cannot be had, the agent's log says why, and the lab goes without. */
export async function placeLinkerdCli(
  workstation: Node | undefined,
  signal: AbortSignal,
): Promise<void> {
  if (!(workstation instanceof KindNode)) return
  try {
    const inTime = AbortSignal.any([signal, AbortSignal.timeout(LIMITS.linkerdCliMs)])
    const program = await resolvePinnedProgram(linkerdRelease, { signal: inTime })
    if (program === null) return console.error('the workstation gets no linkerd: it has no pin')
    await docker(['cp', program, `${workstation.container}:/usr/local/bin/linkerd`], { signal })
  } catch (error) {
    signal.throwIfAborted()
    console.error('the workstation gets no linkerd:', error)
  }
}

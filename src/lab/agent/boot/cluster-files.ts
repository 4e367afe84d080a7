/**
 * Makes a cluster's files on a separate thread, because the agent has to start and connect nodes at the same time.
 * Forty certificates and the manifests take a tenth of a second or two.
 */
import { statSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import type { AgentCredentials, ClusterFiles, ClusterSpec, NodeKit } from '../../blueprint/index.ts'
import { layout } from '../../blueprint/layout.ts'
import { type ErrorBody, HalabError } from '../../../lib/errors.ts'

/**
 * Messages that the thread sends: first the agent's credentials, then the files of each node, in the order in which
 * they are needed.
 */
export type FilesMessage =
  | { readonly agent: AgentCredentials }
  | { readonly node: string; readonly kit: NodeKit }
  | { readonly failed: ErrorBody }

/** Makes the files for one boot. Disposing of this object ends its thread, even in the middle of its work. */
export interface FilesMaker extends AsyncDisposable {
  /** Throws `bad-timers`, `files-failed`. */
  make(spec: ClusterSpec): Promise<ClusterFiles>
}

/** Starts the thread, which then loads its modules. Call this well before the files are needed. */
export function beginFiles(): FilesMaker {
  const worker = new Worker(new URL('./files-worker.ts', import.meta.url), { env: threadEnv() })
  worker.unref()
  let fail: (error: Error) => void = () => undefined
  let failed: Error | undefined
  worker.on('error', (cause) => {
    failed = new HalabError('files-failed', `a lab's files could not be made: ${String(cause)}`)
    fail(failed)
  })
  return {
    make(spec) {
      if (failed) return Promise.reject(failed)
      const agent = Promise.withResolvers<AgentCredentials>()
      const kits = new Map(
        layout(spec.topology).map(({ name }) => [name, Promise.withResolvers<NodeKit>()]),
      )
      fail = (error) => {
        agent.reject(error)
        for (const kit of kits.values()) kit.reject(error)
      }
      // Without this line, the agent would end if one of these promises is rejected while no caller waits for it.
      // Callers that do wait still get the error.
      for (const { promise } of kits.values()) promise.catch(() => undefined)
      worker.on('message', (message: FilesMessage) => {
        if ('agent' in message) agent.resolve(message.agent)
        else if ('failed' in message) fail(reasonOf(message.failed))
        else kits.get(message.node)?.resolve(message.kit)
      })
      worker.postMessage(spec)
      const nodes = new Map([...kits].map(([name, { promise }]) => [name, promise]))
      return agent.promise.then((credentials) => ({ agent: credentials, nodes }))
    },
    async [Symbol.asyncDispose]() {
      fail(new HalabError('interrupted', 'the boot was cancelled'))
      await worker.terminate()
    },
  }
}

/**
 * Returns the thread's environment. It names the folder of the compile cache only if that folder still exists. The
 * folder belongs to the user's cache, and is deleted when newer sources have a compile cache of their own. A new thread
 * would then try forever to create the folder, and a reset would never finish.
 */
function threadEnv(): NodeJS.ProcessEnv {
  const { NODE_COMPILE_CACHE: cache, ...env } = process.env
  const links = cache === undefined ? 0 : statSync(cache, { throwIfNoEntry: false })?.nlink
  return links ? { ...env, NODE_COMPILE_CACHE: cache } : env
}

function reasonOf({ code, message, hint }: ErrorBody): HalabError {
  return new HalabError(code, message, hint ? { hint } : {})
}

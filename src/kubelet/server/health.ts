import { rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import { PORTS } from '../../cluster/facts.ts'
import type { Node } from '../../engines/types.ts'

/**
 * Serves `http://127.0.0.1:10248/healthz`, which kubeadm checks, too. This address can be reached only on the node
 * itself.
 */
export async function serveHealth(
  node: Pick<Node, 'expose'>,
  socketPath: string,
): Promise<AsyncDisposable> {
  await rm(socketPath, { force: true })
  const server = createServer(({ url }, response) => {
    const isHealth = url === '/healthz'
    response.writeHead(isHealth ? 200 : 404).end(isHealth ? 'ok' : '404 page not found\n')
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(socketPath, resolve)
  })
  const open = new AbortController()
  const close = async () => {
    open.abort()
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
    await rm(socketPath, { force: true })
  }
  try {
    await node.expose(PORTS.kubeletHealth, socketPath, { host: '127.0.0.1', signal: open.signal })
  } catch (error) {
    await close()
    throw error
  }
  return { [Symbol.asyncDispose]: close }
}

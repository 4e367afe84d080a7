/** Requests and watches for which one API server is enough. They go past the load balancer, because learners count its connections. */
import { forwardingClient, type KubeClient } from '../../lib/kube-client/index.ts'

export interface ApiServers {
  /** A client for each API server, by the name of its node. */
  readonly servers: ReadonlyMap<string, KubeClient>
  /** Calls the listener when the server stops answering. Returns a function that removes the listener. */
  onLost(server: string, listener: (sinceMs: number) => void): () => void
}

export interface AnyServer {
  /** Uses one server. After a request has failed, the next server takes over. */
  readonly client: KubeClient
  /** The option of `listAndWatch` for a watch with this client. */
  readonly onLost: (listener: (sinceMs: number) => void) => () => void
}

/** Undefined if there is no API server. */
export function anyServer(api: ApiServers): AnyServer | undefined {
  const line = [...api.servers]
  const [first] = line
  if (!first) return undefined
  const current = () => line[0] ?? first
  return {
    client: forwardingClient({
      server: first[1].server,
      use: (request) =>
        request(current()[1]).catch((error: unknown) => {
          line.push(...line.splice(0, 1))
          throw error
        }),
      close: async () => undefined,
    }),
    onLost: (listener) => api.onLost(current()[0], listener),
  }
}

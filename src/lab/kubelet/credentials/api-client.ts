/** The kubelet's client for the API. All of its requests come from the node's own network. */
import { isIPv4 } from 'node:net'
import type { Node } from '../../engines/types.ts'
import {
  createKubeClient,
  forwardingClient,
  KubeNetworkError,
} from '../../../lib/kube-client/index.ts'
import type { KubeClient } from '../../../lib/kube-client/index.ts'
import type { NodeFiles } from '../../node/node-files.ts'
import { readNamedFile } from '../common/setting-files.ts'
import { asClientGo } from './client-go-errors.ts'
import type { ApiServer, Credentials } from './kubeconfig.ts'

export interface ApiClientOptions {
  readonly node: Pick<Node, 'name' | 'path' | 'relay'>
  readonly server: ApiServer
  /** Returns the present credentials; undefined while there are none. New credentials get new connections. */
  readonly credentials: () => Credentials | undefined
  readonly timeoutMs: number
  readonly serverUp?: Promise<void> | undefined
}

interface Connection {
  readonly address: string
  readonly credentials: Credentials
  readonly client: Promise<KubeClient>
}

/** The server's name is looked up on the node: for the first request, and again after a request got no response. */
export function createApiClient(options: ApiClientOptions): KubeClient {
  const { node, timeoutMs, serverUp } = options
  const { host, port, ca } = options.server
  const server = `https://${host}:${port}`
  let connection: Connection | undefined
  let address: string | undefined
  let isClosed = false

  function connect(): Promise<KubeClient> {
    const credentials = options.credentials()
    if (isClosed) throw failure('the kubelet has stopped')
    if (!credentials) throw failure('the kubelet has no client certificate yet')
    address ??= addressOf(node, host)
    if (address === undefined) throw failure(`lookup ${host}: no such host`)
    if (connection?.address === address && connection.credentials === credentials)
      return connection.client
    void disconnect()
    const wording = asClientGo(server, `${address}:${port}`)
    const client = node
      .relay({ host: address, port })
      .then((socketPath) =>
        createKubeClient({ server, socketPath, ca, ...credentials, timeoutMs, serverUp, wording }),
      )
    connection = { address, credentials, client }
    client.catch(() => {
      if (connection?.client === client) connection = undefined
    })
    return client
  }

  async function disconnect(): Promise<void> {
    const old = connection
    connection = undefined
    await old?.client.then((client) => client.close()).catch(() => undefined)
  }

  const failure = (why: string) => new KubeNetworkError('unreachable', server, new Error(why))

  return forwardingClient({
    server,
    async use(request) {
      try {
        return await request(await connect())
      } catch (error) {
        if (error instanceof KubeNetworkError) address = undefined
        throw error
      }
    },
    close() {
      isClosed = true
      return disconnect()
    },
  })
}

/** Looks a name up in the node's /etc/hosts, because a lab has no name server for nodes. */
function addressOf(node: NodeFiles, host: string): string | undefined {
  if (isIPv4(host)) return host
  try {
    return readNamedFile(node, '/etc/hosts')
      .toLowerCase()
      .split('\n')
      .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
      .find(([address = '', ...names]) => isIPv4(address) && names.includes(host))?.[0]
  } catch {
    return undefined
  }
}

/** Reads the kubelet's kubeconfig on its node: which API server it uses, and with which certificates. */
import { posix } from 'node:path'
import { createSecureContext } from 'node:tls'
import { parse } from 'yaml'
import { z } from 'zod'
import { KUBELET_KUBECONFIG } from '../../cluster/facts.ts'
import { errorBody, HalabError } from '../../errors.ts'
import { MANIFEST_MAX_BYTES } from '../common/limits.ts'
import { type NodeFiles, readOnNode } from '../common/node-files.ts'

export interface KubeletApi {
  /** Name or address of the API server or of the load balancer. It must be in the server's certificate. */
  readonly host: string
  /** The address of `host`, if that is a name. */
  readonly address?: string
  readonly port: number
  /** Certificate of the API server's CA, in PEM. */
  readonly ca: string
  /** Certificate of the user `system:node:<name>` in the group `system:nodes`. */
  readonly cert: string
  readonly key: string
}

const Fields = z.record(z.string(), z.unknown())
type Fields = z.infer<typeof Fields>
const Entries = z.array(Fields).nullish()
const Kubeconfig = z.object({
  'current-context': z.string(),
  contexts: Entries,
  clusters: Entries,
  users: Entries,
})

/** Reads the kubeconfig and the files that it names. Throws HalabError `bad-kubeconfig`. */
export function readKubeconfig(node: NodeFiles): KubeletApi {
  try {
    const config = parsed(read(node, KUBELET_KUBECONFIG))
    const context = entry(config.contexts, 'context', config['current-context'])
    const cluster = entry(config.clusters, 'cluster', context['cluster'])
    const user = entry(config.users, 'user', context['user'])
    const certificates = {
      ca: pem(node, cluster, 'certificate-authority'),
      cert: pem(node, user, 'client-certificate'),
      key: pem(node, user, 'client-key'),
    }
    // This throws if a certificate is damaged, or does not belong to the key.
    createSecureContext(certificates)
    const server = serverOf(String(cluster['server']))
    const address = addressOf(node, server.host)
    return { ...server, ...(address && { address }), ...certificates }
  } catch (cause) {
    const message = `invalid kubeconfig ${KUBELET_KUBECONFIG}: ${errorBody(cause).message}`
    throw new HalabError('bad-kubeconfig', message, { cause })
  }
}

function parsed(text: string): z.infer<typeof Kubeconfig> {
  // The parser compares each key with all other keys of its object, so large files would take too long.
  if (text.length > MANIFEST_MAX_BYTES) throw new Error('the file is too large')
  const { data } = Kubeconfig.safeParse(parse(text, { prettyErrors: false }))
  if (!data) throw new Error('it needs current-context, and lists of contexts, clusters and users')
  return data
}

function entry(list: z.infer<typeof Entries>, kind: string, name: unknown): Fields {
  const { data } = Fields.safeParse(list?.find((each) => each['name'] === name)?.[kind])
  if (!data) throw new Error(`${kind} ${JSON.stringify(name ?? '')} was not found`)
  return data
}

/** Returns a certificate or key, which is either in the kubeconfig itself or in a file that it names. */
function pem(node: NodeFiles, fields: Fields, name: string): string {
  const [data, file] = [fields[`${name}-data`], fields[name]]
  if (typeof data === 'string') return Buffer.from(data, 'base64').toString()
  if (typeof file !== 'string') throw new Error(`it has neither ${name} nor ${name}-data`)
  return read(node, posix.resolve(posix.dirname(KUBELET_KUBECONFIG), file))
}

function read(node: NodeFiles, path: string): string {
  try {
    return readOnNode(node, path)
  } catch (cause) {
    const isMissing = (cause as NodeJS.ErrnoException).code === 'ENOENT'
    const why = isMissing ? 'no such file or directory' : 'it is not a regular file of this node'
    throw new Error(`open ${path}: ${why}`, { cause })
  }
}

function serverOf(server: string): Pick<KubeletApi, 'host' | 'port'> {
  const url = URL.parse(server)
  if (url?.protocol !== 'https:' || !/^[\w.-]+$/.test(url.hostname) || url.port === '0')
    throw new Error(`server ${JSON.stringify(server)} does not have the form https://HOST:PORT`)
  return { host: url.hostname, port: Number(url.port || 443) }
}

/** Looks a name up in the node's /etc/hosts. Undefined if the name is not there, or the file cannot be read. */
function addressOf(node: NodeFiles, host: string): string | undefined {
  try {
    return readOnNode(node, '/etc/hosts')
      .split('\n')
      .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
      .find(([address = '', ...names]) => /^[\d.]+$/.test(address) && names.includes(host))?.[0]
  } catch {
    return undefined
  }
}

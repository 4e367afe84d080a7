/** Starts halab's own kubelet for a node, when the node's unit `kubelet` starts. */
import type { AgentCredentials, KubeletCredentials, Unit } from '../../cluster/index.ts'
import { PORTS } from '../../cluster/facts.ts'
import type { Node } from '../../engines/types.ts'
import { createKubeClient } from '../../kube/index.ts'
import { type ContainerRuntime, type Kubelet, startKubelet } from '../../kubelet/index.ts'
import { type Addon, withNeeded } from '../../wire/addons.ts'
import { ignoredSettings, type Init } from '../units/index.ts'

export interface KubeletSetting {
  readonly addons: readonly Addon[]
  readonly credentials: AgentCredentials
  /** Credentials of the node's kubelet; absent on nodes without a kubelet. */
  readonly kubelet?: KubeletCredentials
  readonly units: readonly Unit[]
  readonly socketDir: string
  /** Resolves when the API server that the node's kubelet uses is up. The kubelet starts to use it only then. */
  readonly serverUp: Promise<void>
}

/** The journal writes a boot's id without dashes, and the Node's status with them. */
const asUuid = (id: string) => id.replace(/^(\w{8})(\w{4})(\w{4})(\w{4})/, '$1-$2-$3-$4-')

export async function startKubeletOf(
  node: Node,
  { init, runtime }: { readonly init: Init; readonly runtime: ContainerRuntime },
  options: KubeletSetting,
): Promise<Kubelet> {
  const { kubelet: credentials } = options
  if (!credentials) throw new Error('this machine is not a node of the cluster')
  const onLog = (line: string) =>
    init.journal.say('kubelet', { identifier: 'kubelet', pid: 0 }, line)
  const original = options.units.find(({ name }) => name === 'kubelet')?.file ?? ''
  for (const line of ignoredSettings(node, init.find('kubelet')?.text ?? original, original))
    onLog(line)
  return startKubelet({
    node,
    runtime,
    serverUp: options.serverUp,
    facts: { bootId: asUuid(init.journal.boots.at(-1)?.id ?? runtime.bootId) },
    addons: withNeeded(options.addons),
    serving: { ...credentials.kubeletServing, ca: options.credentials.ca },
    socketDir: options.socketDir,
    admin: () =>
      createKubeClient({
        server: `https://${node.address}:${PORTS.api}`,
        ca: options.credentials.ca,
        ...options.credentials.recorder,
      }),
    onLog,
  })
}

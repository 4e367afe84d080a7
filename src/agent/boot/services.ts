/** Everything that runs on a node while it has power: its units and, on Kubernetes nodes, a container runtime. */
import { lstatSync } from 'node:fs'
import type { AgentCredentials, KubeletCredentials, Unit } from '../../cluster/index.ts'
import { PORTS } from '../../cluster/facts.ts'
import { paths } from '../../engines/namespaces/paths.ts'
import type { Node, ProcessEvent } from '../../engines/types.ts'
import { createKubeClient } from '../../kube/index.ts'
import {
  createContainerRuntime,
  knownImages,
  startKubelet,
  type ContainerRuntime,
  type Kubelet,
} from '../../kubelet/index.ts'
import { type Addon, withNeeded } from '../../wire/addons.ts'
import type { Topology } from '../../wire/lab.ts'
import { exposeSsh } from '../ssh/listener.ts'
import {
  createInit,
  createMachinePower,
  ignoredSettings,
  kubeletMain,
  serveNodeTools,
  type Init,
  type PowerChange,
} from '../units/index.ts'

export interface NodeServices {
  readonly init: Init
  start(): Promise<void>
  /** Stops the node's kubelet, which runs in the agent. The node's own processes end when the node loses its power. */
  stop(): Promise<void>
}

export interface ServiceOptions {
  readonly topology: Topology
  readonly addons: readonly Addon[]
  readonly credentials: AgentCredentials
  /** Credentials of the node's kubelet; absent on nodes without a kubelet. */
  readonly kubelet?: KubeletCredentials
  readonly units: readonly Unit[]
  readonly socketDir: string
  /** Resolves when the API server that the node's kubelet uses is up. The kubelet starts to use it only then. */
  readonly serverUp: Promise<void>
  readonly process: (event: ProcessEvent) => void
  /** Called when root on the node runs `reboot` or `poweroff`. */
  readonly changePower: (change: PowerChange) => Promise<void>
}

/** The journal writes a boot's id without dashes, and the Node's status with them. */
const asUuid = (id: string) => id.replace(/^(\w{8})(\w{4})(\w{4})(\w{4})/, '$1-$2-$3-$4-')

const serverOf = (address: string) => `https://${address}:${PORTS.api}`

/** Whether nodes have this program. Only the link is checked, because its target does not exist outside of nodes. */
const isInstalled = (program: string) =>
  lstatSync(`${paths.programs}/${program}`, { throwIfNoEntry: false }) !== undefined

export function createNodeServices(node: Node, options: ServiceOptions): NodeServices {
  /**
   * The container runtime. It exists as long as the node has power, because containers continue to run without a
   * kubelet.
   */
  let runtime: ContainerRuntime | undefined
  let kubelet: Kubelet | undefined
  const { kubelet: credentials } = options
  const init = createInit({
    node,
    topology: options.topology,
    units: options.units.map(({ name }) => name),
    mains: {
      kubelet: () => kubeletMain(node.name, startOwnKubelet, node.poweredOff, options.process),
    },
  })

  const power = createMachinePower({ node, journal: init.journal, change: options.changePower })

  async function startOwnKubelet(): Promise<Kubelet> {
    if (!credentials || !runtime) throw new Error('this machine is not a node of the cluster')
    const onLog = (line: string) =>
      init.journal.say('kubelet', { identifier: 'kubelet', pid: 0 }, line)
    const original = options.units.find(({ name }) => name === 'kubelet')?.file ?? ''
    for (const line of ignoredSettings(node, init.find('kubelet')?.text ?? original, original))
      onLog(line)
    kubelet = await startKubelet({
      node,
      runtime,
      serverUp: options.serverUp,
      facts: { bootId: asUuid(init.journal.boots.at(-1)?.id ?? runtime.bootId) },
      addons: withNeeded(options.addons),
      serving: { ...credentials.kubeletServing, ca: options.credentials.ca },
      socketDir: options.socketDir,
      admin: () =>
        createKubeClient({
          server: serverOf(node.address),
          ca: options.credentials.ca,
          ...options.credentials.recorder,
        }),
      onLog,
    })
    return kubelet
  }

  async function start(): Promise<void> {
    if (node.role === 'workstation') return
    runtime = credentials && createContainerRuntime(node, knownImages(undefined, isInstalled))
    await Promise.all([
      init.boot(),
      serveNodeTools(node, { init, power, runtime: () => runtime }),
      exposeSsh(node, options.credentials.sshKey, options.socketDir),
    ])
  }

  async function stop(): Promise<void> {
    await kubelet?.stop()
    kubelet = undefined
  }

  let before = node.power
  node.onPower(async (power) => {
    const was = before
    before = power
    if (power === 'off') await stop()
    // Start the services only after a power-on. After a thaw, the processes are still there and continue by themselves.
    else if (power === 'on' && was === 'off') await start()
  })
  return { init, start, stop }
}

/** Knows the images for which halab has a program. Containers of all other images are simulated. */
import { ADDON_VERSIONS, GOGC, VERSIONS } from '../../blueprint/facts.ts'
import { HELLO_IMAGE, KNATIVE_IMAGES } from '../../blueprint/knative/index.ts'
import { PREVIOUS } from '../../blueprint/releases.ts'
import type { KubeContainer } from '../../../lib/kube-client/index.ts'

interface Program {
  /** The image's entrypoint. It is found on the node's PATH unless it is an absolute path. */
  readonly entrypoint: readonly string[]
  /** The image's default arguments. */
  readonly args: readonly string[]
  /** The image's variables. The container's own variables take precedence. */
  readonly env?: Readonly<Record<string, string>>
  /** The commands by which a container can name the image's program. They are replaced with the entrypoint. */
  readonly aliases?: readonly string[]
}
/** The container's own command and arguments. They are absent if the image's defaults apply. */
type Invocation = Pick<KubeContainer, 'command' | 'args'>
/** Returns the program for an image reference. Null if halab has no program for the image. */
export type ImageTable = (image: string, invocation?: Invocation) => Program | null

/** Folder of halab's own programs on the node. */
const HALAB_BIN = '/opt/halab/bin'
/** Folder of the previous version's programs on the node. */
const PREVIOUS_BIN = '/opt/halab/sets/kubernetes-previous'

export const CONTROL_PLANE = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
] as const

/**
 * Settings that save memory and CPU. These programs get a few requests a minute, so they need neither a large heap nor
 * a second core: two replicas together then use less than one replica with Go's defaults.
 */
const FRUGAL = { GOGC: '50', GOMAXPROCS: '1' }

/** Stops Go from sampling allocations for heap profiles. Its table of samples takes about 1.5 MB in each process. */
const NO_HEAP_PROFILE = { GODEBUG: 'memprofilerate=0' }

/**
 * Returns how many threads may run the Go code of etcd or a component of the control plane. With one, a program does not
 * wake a second thread for each message. Only an API server has enough work for two.
 */
const threadsOf = (name: string): number => (name === 'kube-apiserver' ? 2 : 1)

/** Programs of Knative Serving. Each of them has an image of its own. */
const KNATIVE = ['activator', 'autoscaler', 'autoscaler-hpa', 'controller', 'webhook'] as const

/** Programs that only some labs have. In other labs, their images are simulated. */
const OF_SOME_LABS: Readonly<Record<string, Omit<Program, 'entrypoint'> & { program: string }>> = {
  'registry.k8s.io/coredns/coredns': { program: 'coredns', args: [], env: FRUGAL },
  'registry.k8s.io/metrics-server/metrics-server': {
    program: 'metrics-server',
    args: [],
    env: FRUGAL,
  },
  [`${KNATIVE_IMAGES}/knative.dev/serving/cmd/queue`]: {
    program: 'knative-queue',
    args: [],
    env: FRUGAL,
  },
  ...Object.fromEntries(
    KNATIVE.map((name) => [
      `${KNATIVE_IMAGES}/knative.dev/serving/cmd/${name}`,
      { program: `knative-${name}`, args: [] },
    ]),
  ),
}

/** Returns the images' programs. `programs` is the folder of halab's own programs on the node. */
export function knownImages(
  programs = HALAB_BIN,
  isInstalled: (program: string) => boolean = () => true,
  gogc: number = GOGC.small,
): ImageTable {
  const web = { entrypoint: [`${programs}/halab-web`], args: [] }
  const table = new Map<string, Program>([
    ['registry.k8s.io/etcd', installedProgram('etcd', gogc)],
    ['halab.dev/web', web],
    [repositoryOf(HELLO_IMAGE), web],
    ['halab.dev/policy', { entrypoint: [`${programs}/halab-policy`], args: [] }],
    ...CONTROL_PLANE.map((name): [string, Program] => [
      `registry.k8s.io/${name}`,
      installedProgram(name, gogc),
    ]),
    ...Object.entries(OF_SOME_LABS)
      .filter(([, { program }]) => isInstalled(program))
      .map(([image, { program, ...rest }]): [string, Program] => [
        image,
        { entrypoint: [program], ...rest },
      ]),
  ])
  const previous = new Map(
    CONTROL_PLANE.map((name): [string, Program] => [
      `registry.k8s.io/${name}:v${PREVIOUS.version}`,
      installedProgram(name, gogc, `${PREVIOUS_BIN}/${name}`),
    ]),
  )
  const linkerd = linkerdImages(programs)
  return (image, invocation = {}) => {
    const repository = repositoryOf(image)
    // This image is for `kubectl debug` and for scripts. It offers the programs in the node's /usr, like an image full
    // of tools. A script can behave differently in each version.
    if (repository === 'halab.dev/shell')
      return { entrypoint: [], args: ['bash'], env: { IMAGE_TAG: image.split(':')[1] ?? 'latest' } }
    return (
      previous.get(image) ?? table.get(repository) ?? linkerd.get(repository)?.(invocation) ?? null
    )
  }
}

/** A program that its image has in /usr/local/bin, as the images of Kubernetes and etcd do. */
function installedProgram(name: string, gogc: number, onNode: string = name): Program {
  return {
    entrypoint: [onNode],
    args: [],
    env: { GOGC: String(gogc), GOMAXPROCS: String(threadsOf(name)), ...NO_HEAP_PROFILE },
    aliases: [name, `/usr/local/bin/${name}`],
  }
}

/**
 * Returns the programs of Linkerd's images. Each of these images contains several programs, and halab has a program for
 * only one of them. The container's command or first argument shows whether it runs this one. If not, the container is
 * simulated.
 */
function linkerdImages(
  programs: string,
): ReadonlyMap<string, (invocation: Invocation) => Program | null> {
  const controller = { entrypoint: [`${programs}/halab-linkerd`], args: [] }
  const proxy = { entrypoint: [`${programs}/halab-linkerd-proxy`], args: [] }
  return new Map([
    [
      'cr.l5d.io/linkerd/controller',
      ({ command, args }) => (!command && args?.[0] === 'proxy-injector' ? controller : null),
    ],
    ['cr.l5d.io/linkerd/proxy', ({ command }) => (command ? null : proxy)],
  ])
}

const ONLY_VERSIONS: ReadonlyMap<string, string> = new Map([
  ['etcd', VERSIONS.etcd],
  ['coredns/coredns', ADDON_VERSIONS.coredns],
])

/** Returns the version that runs for an image of Kubernetes, etcd or CoreDNS whose tag names another one. Null otherwise. */
export function versionInstead(image: string): string | null {
  const [, name = '', tagged] = /^registry\.k8s\.io\/([\w/-]+):v?([\d.]+)/.exec(image) ?? []
  const isKubernetes = CONTROL_PLANE.some((each) => each === name)
  if (isKubernetes && image.endsWith(`:v${PREVIOUS.version}`)) return null
  const own = isKubernetes ? VERSIONS.kubernetes : (ONLY_VERSIONS.get(name) ?? null)
  return own === tagged ? null : own
}

/** Returns an image's repository: `host:5000/a/b` for `host:5000/a/b:tag@sha256:…`. */
export function repositoryOf(image: string): string {
  const [named = ''] = image.split('@')
  const slash = named.lastIndexOf('/')
  const colon = named.indexOf(':', slash + 1)
  return colon < 0 ? named : named.slice(0, colon)
}

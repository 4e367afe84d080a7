/**
 * Adds images for Knative and Linkerd to a node image, under the names that the labs would pull, if no image registry can
 * be reached. Knative's images have its real programs. Linkerd's have halab's own injector, and stand-ins for the rest.
 */
import { createHash } from 'node:crypto'
import { cp, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { execa } from 'execa'
import { ADDON_VERSIONS } from '../../src/lab/blueprint/facts.ts'
import { KNATIVE_IMAGES } from '../../src/lab/blueprint/knative/index.ts'
import { linkerdValues } from '../../src/lab/blueprint/linkerd/index.ts'
import { checkoutDir } from '../../src/lib/paths.ts'
import { BUILD_FLAGS } from '../../src/install/toolchain/go-build.ts'
import { resolveSets, setFolders } from '../../src/install/toolchain/index.ts'
import type { Work } from './node-image.ts'

export const REPOSITORY = 'halab/kind-node-with-addons'
const HERE = fileURLToPath(new URL('.', import.meta.url))
const RECIPE = join(HERE, 'addons')

const COMMANDS = 'knative.dev/serving/cmd'
/** Knative's programs in the toolchain. */
const KNATIVE = ['activator', 'autoscaler', 'autoscaler-hpa', 'controller', 'webhook', 'queue']
/** Source files of halab's injector, below the checkout. */
const INJECTOR = [
  ...['limits', 'log', 'main', 'namespaces'].map(
    (name) => `src/lab/kubelet/linkerd-injector/${name}.ts`,
  ),
  ...['injection', 'names', 'proxy', 'proxy-environment', 'values'].map(
    (name) => `src/lab/blueprint/linkerd/${name}.ts`,
  ),
]

interface Image {
  readonly name: string
  /** The end of the name of its Dockerfile. */
  readonly recipe: 'knative' | 'linkerd-proxy' | 'linkerd-controller'
  /** The file for each path in the build context. */
  readonly files: Readonly<Record<string, string>>
}

/** Returns the tag of a node image that has all that `base` has, and the addons' images. Builds it if necessary. */
export async function withAddonImages(base: string, work: Work): Promise<string> {
  const tag = `${REPOSITORY}:${await keyOf(base)}`
  const list = ['image', 'ls', '--format', '{{.Repository}}:{{.Tag}}', REPOSITORY]
  const { stdout: tags } = await execa('docker', list, { lines: true })
  if (tags.includes(tag)) return tag
  const folder = await mkdtemp(join(tmpdir(), 'halab-addon-images-'))
  try {
    work.say("Knative's programs, and the stand-ins for Linkerd")
    const images = [...(await knativeImages(work)), ...(await linkerdImages(folder, work))]
    work.say('images of Knative and Linkerd')
    const archive = await archiveOf(images, { base, folder }, work)
    work.say('node image with these images')
    await preload(base, archive, tag, work)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
  // Each of the older images takes more than a gigabyte.
  for (const older of tags) await execa('docker', ['rmi', older], { reject: false })
  return tag
}

/** Hash of everything that the image is built from. The tag of `base` already depends on the toolchain's versions. */
async function keyOf(base: string): Promise<string> {
  const hash = createHash('sha256').update(base).update(ADDON_VERSIONS.knative)
  const recipe = (await readdir(RECIPE, { recursive: true })).filter((file) => file.includes('.'))
  for (const file of recipe.sort()) hash.update(await readFile(join(RECIPE, file)))
  for (const file of INJECTOR) hash.update(await readFile(join(checkoutDir, file)))
  return hash.digest('hex').slice(0, 12)
}

async function knativeImages(work: Work): Promise<Image[]> {
  await resolveSets(['knative'], { signal: work.signal })
  return KNATIVE.map((name) => ({
    name: `${KNATIVE_IMAGES}/${COMMANDS}/${name}:v${ADDON_VERSIONS.knative}`,
    recipe: 'knative',
    files: { program: join(setFolders('knative').bin, `knative-${name}`) },
  }))
}

async function linkerdImages(folder: string, work: Work): Promise<Image[]> {
  const { controllerImage, proxy, linkerdVersion } = linkerdValues({ ha: false })
  const standIn = { 'stand-in': join(folder, 'stand-in') }
  await goBuild(join(RECIPE, 'stand-in'), '.', standIn['stand-in'], work)
  const injector = {
    node: process.execPath,
    'gather.sh': join(HERE, 'image/gather.sh'),
    ...Object.fromEntries(INJECTOR.map((file) => [file, join(checkoutDir, file)])),
  }
  return [
    { name: `${proxy.image.name}:${linkerdVersion}`, recipe: 'linkerd-proxy', files: standIn },
    {
      name: `${controllerImage}:${linkerdVersion}`,
      recipe: 'linkerd-controller',
      files: { ...standIn, ...injector },
    },
  ]
}

async function goBuild(module: string, program: string, to: string, work: Work): Promise<void> {
  await execa('go', ['build', ...BUILD_FLAGS, '-ldflags=-s -w', '-o', to, program], {
    cwd: module,
    env: { CGO_ENABLED: '0', GOWORK: 'off' },
    cancelSignal: work.signal,
  })
}

/** Builds the images, and returns the path of an archive in `folder` with all of them. */
async function archiveOf(
  images: readonly Image[],
  { base, folder }: { readonly base: string; readonly folder: string },
  { signal }: Work,
): Promise<string> {
  const names = images.map(({ name }) => name)
  const archive = join(folder, 'images.tar')
  try {
    for (const { name, recipe, files } of images) {
      const context = await mkdtemp(join(folder, 'context-'))
      const all = { ...files, Dockerfile: join(RECIPE, `Dockerfile.${recipe}`) }
      for (const [path, file] of Object.entries(all)) await cp(file, join(context, path))
      const args = ['-q', '-t', name, '--build-arg', `BASE=${base}`, context]
      await execa('docker', ['build', ...args], { cancelSignal: signal })
    }
    await execa('docker', ['save', '-o', archive, ...names], { cancelSignal: signal })
    return archive
  } finally {
    // Remove the images from this machine, because they have the names of other projects' images.
    await execa('docker', ['rmi', ...names], { reject: false })
  }
}

async function preload(
  base: string,
  archive: string,
  tag: string,
  { signal }: Work,
): Promise<void> {
  const name = `halab-addon-images-${process.pid}`
  const place = ['--privileged', '-v', '/work', '--tmpfs', '/run', '--entrypoint', 'sh']
  // The script replaces containerd's folder, so it has to begin with the images that are already there.
  const script = `cp -a /var/lib/containerd /work || exit\n${await readFile(join(HERE, 'image/preload.sh'), 'utf8')}`
  try {
    await execa('docker', ['run', '-i', '--name', name, ...place, base, '-c', script], {
      inputFile: archive,
      cancelSignal: signal,
    })
    const changes = ['ENTRYPOINT ["/usr/local/bin/entrypoint", "/sbin/init"]', 'CMD []']
    await execa('docker', ['commit', ...changes.flatMap((each) => ['-c', each]), name, tag])
  } finally {
    await execa('docker', ['rm', '-f', '-v', name], { reject: false })
  }
}

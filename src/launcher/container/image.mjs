// @ts-check
/** Provides the image of halab's container: the published one if there is one, otherwise one that is built here. */
import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { capture, runAttached } from '../child.mjs'
import { isCheckout, root } from '../folders.mjs'
import { LaunchError, note } from '../messages.mjs'

/** @typedef {import('./engine.mjs').EngineName} EngineName */

/** compose.yaml builds an image with the same name. */
const LOCAL = 'halab:local'
/** The label that says from which state of the sources the local image was built. */
const SOURCES = 'dev.halab.sources'
/** A variable with one of these names after `HALAB_` sets that argument of the Dockerfile. */
const BUILD_ARGUMENTS = ['NODE_IMAGE', 'GO_IMAGE', 'SYSTEM_IMAGE', 'PROGRAMS']
/** These variables reach the build under their own names. */
const OF_DOWNLOADS = /^(HALAB_MIRROR_\w+|GOPROXY|(https?|no)_proxy|(HTTPS?|NO)_PROXY)$/

/**
 * Returns the image's name. Throws `no-image`.
 * @param {EngineName} engine
 */
export async function ensureImage(engine) {
  const named = process.env.HALAB_IMAGE
  if (named) {
    if ((await labelOf(engine, named)) !== undefined || (await pull(engine, named))) return named
    const hint = 'Correct HALAB_IMAGE, or unset it so that halab builds the image.'
    throw new LaunchError('no-image', `The image ${named} could not be pulled`, hint)
  }
  const { published, sources } = await origin()
  if (published && (await labelOf(engine, published)) !== undefined) return published
  if ((await labelOf(engine, LOCAL)) === sources) return LOCAL
  if (published && (await pull(engine, published))) return published
  await build(engine, sources)
  return LOCAL
}

/**
 * The name under which the release pipeline publishes the image of a repository on GitHub.
 * @param {string} repository an address, as git or package.json has it @param {string} version
 */
export function publishedName(repository, version) {
  const path = /(?:^github:|[/@]github\.com[/:])([\w.-]+\/[\w.-]+?)(?:\.git)?\/?$/.exec(
    repository,
  )?.[1]
  return path && `ghcr.io/${path.toLowerCase()}:${version}`
}

/** The published image, unless the checkout has work of the user's own, and a text that changes when the sources do. */
async function origin() {
  /** @type {{ version: string, repository?: string | { url: string } }} */
  const { version, repository } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const named = typeof repository === 'object' ? repository.url : repository
  if (!isCheckout) {
    const sources = readFileSync(join(root, 'compiled/build-id'), 'utf8').trim()
    return { published: publishedName(named ?? '', version), sources }
  }
  /** @param {readonly string[]} args Without git, the answer is empty. */
  const git = async (...args) => (await capture(['git', ...args], { cwd: root })).stdout.trim()
  const [commit, changed, added, pushed, remote] = await Promise.all([
    git('rev-parse', 'HEAD'),
    git('diff', '--name-only', '-z', 'HEAD'),
    git('ls-files', '--others', '--exclude-standard', '-z'),
    git('for-each-ref', '--contains=HEAD', 'refs/remotes', 'refs/tags'),
    git('remote', 'get-url', 'origin'),
  ])
  const own = `${changed}${added}`.split('\0').filter(Boolean)
  // Without git, the lock file's time tells one download from another.
  const files = commit ? own : ['package-lock.json']
  const times = files.map(
    (file) => `${file} ${statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs}`,
  )
  const hash = createHash('sha256')
    .update([commit, ...times].join('\n'))
    .digest('hex')
  const hasOwnWork = own.length > 0 || (commit !== '' && pushed === '')
  const published = hasOwnWork ? undefined : publishedName(named ?? remote, version)
  return { published, sources: `${version}-${hash.slice(0, 16)}` }
}

/** @param {EngineName} engine @param {string} image @returns {Promise<string | undefined>} undefined without the image */
async function labelOf(engine, image) {
  const format = `{{index .Config.Labels "${SOURCES}"}}`
  const { status, stdout } = await capture([engine, 'image', 'inspect', '--format', format, image])
  return status === 0 ? stdout.trim() : undefined
}

/** @param {EngineName} engine @param {string} image */
function pull(engine, image) {
  note(`Pulling ${image}.`)
  return withProgress([engine, 'pull', image])
}

/** @param {EngineName} engine @param {string} sources */
async function build(engine, sources) {
  note(
    'No published image fits, so halab builds one. The first time, this can take half an hour; later builds reuse most of it.',
  )
  const args = BUILD_ARGUMENTS.filter((name) => process.env[`HALAB_${name}`] !== undefined).map(
    (name) => `--build-arg=${name}=${process.env[`HALAB_${name}`]}`,
  )
  for (const name of Object.keys(process.env))
    if (OF_DOWNLOADS.test(name)) args.push(`--build-arg=${name}`)
  if (
    !(await withProgress([
      engine,
      'build',
      '--tag',
      LOCAL,
      `--label=${SOURCES}=${sources}`,
      ...args,
      root,
    ]))
  )
    throw new LaunchError(
      'no-image',
      'The image could not be built',
      'The lines above say why. The build needs the internet, 4 GB of memory and 15 GB of disk space. The same command continues it.',
    )
  // The image that had this name before.
  await capture([engine, 'image', 'prune', '--force', `--filter=label=${SOURCES}`])
}

/**
 * Lets the engine show its own progress, on standard error. Returns whether it succeeded.
 * @param {readonly string[]} argv
 */
async function withProgress(argv) {
  let isInterrupted = false
  const interrupt = () => (isInterrupted = true)
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt)
  const status = await runAttached(argv, ['ignore', process.stderr, process.stderr])
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
  if (isInterrupted) throw new LaunchError('interrupted', 'the command was interrupted', '')
  return status === 0
}

// @ts-check
/** Runs a command on this machine: installs the npm packages if they are missing, and changes to Node 24. */
import { existsSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { isatty } from 'node:tty'
import { broughtNode, canRun, nodeForHalab } from './brought-node.mjs'
import { capture, NOT_FOUND, runAttached } from './child.mjs'
import { isCheckout, root } from './folders.mjs'
import { hasStamp } from './installed.mjs'
import { LaunchError, note } from './messages.mjs'

const QUIET = '--disable-warning=ExperimentalWarning'
const CLI = join(root, 'src/cli/start.mjs')
/** The status of `flock` while another process has the lock. */
const LOCKED = 75

/**
 * Runs the command, and ends this process with its exit status.
 * @param {readonly string[]} words
 */
export async function runNatively(words) {
  const { node, isThisProcess } = await prepare()
  // Tests and tools start halab again. They must not reach the container of the developer who runs them.
  if (words[0] === 'with-node' || words[0] === 'test') process.env.HALAB_PLACE = 'native'
  if (words[0] === 'with-node') {
    const folders = [dirname(node), join(root, 'node_modules/.bin'), process.env.PATH]
    process.env.PATH = folders.join(delimiter)
    await become(
      words[1] === 'node' ? [node, ...words.slice(2)] : ['/usr/bin/env', ...words.slice(1)],
    )
  }
  if (!isThisProcess) await become([node, QUIET, CLI, ...words])
  process.argv.splice(2, Infinity, ...words)
  await import('../cli/start.mjs')
}

/**
 * For Linux: why labs cannot run here, as the end of a sentence; undefined if they can. On a terminal, this first offers
 * `halab setup`.
 * @returns {Promise<string | undefined>}
 */
export async function whyNoLabs() {
  const brought = broughtNode()
  if (brought !== undefined && !canRun(brought)) return 'halab’s programs do not run on this system'
  const { node, isThisProcess } = await prepare()
  // The check is written in TypeScript, so the launcher starts again on Node 24.
  if (!isThisProcess)
    await become([node, QUIET, join(root, 'src/launcher/main.mjs'), ...process.argv.slice(2)])
  await import('../cli/load.mjs')
  const { obstacleToLabs } = await import('../cli/obstacle-to-labs.ts')
  const obstacle = await obstacleToLabs()
  const canAsk = isatty(0) && isatty(1) && !process.argv.includes('--json')
  if (obstacle === undefined || !canAsk) return obstacle
  const status = await runAttached([node, QUIET, CLI, 'setup'])
  if (status > 128) process.exit(status)
  return obstacleToLabs()
}

/** Installs the npm packages of a checkout. Returns the Node for halab, and whether this process can run halab itself. */
async function prepare() {
  if (!isCheckout && !existsSync(join(root, 'compiled/build-id')))
    throw new LaunchError(
      'not-built',
      `The package in ${root} was installed without being built`,
      'Install it again, and let npm run its script `prepare`: without --ignore-scripts, or with --allow-scripts=halab.',
    )
  const isReady = !isCheckout || hasStamp()
  if (!isReady) await installPackages()
  const node = nodeForHalab()
  // An installation may have replaced the Node of this process.
  return {
    node,
    isThisProcess: isReady && node === process.execPath && process.execArgv.includes(QUIET),
  }
}

/**
 * If several commands start at the same time, one of them installs the packages, and the others wait for it. The kernel
 * releases the lock when that command ends. macOS and Windows have no `flock`; two installations at once are rare there.
 */
async function installPackages() {
  const lock = join(root, '.halab-setup.lock')
  const tried = await capture([
    'flock',
    '--nonblock',
    '--conflict-exit-code',
    `${LOCKED}`,
    lock,
    'true',
  ])
  if (tried.status === LOCKED) note('Another halab is installing the npm packages; waiting for it.')
  const locked = tried.status === NOT_FOUND ? [] : ['flock', '--close', lock]
  const status = await runAttached([
    ...locked,
    process.execPath,
    join(root, 'src/launcher/install-main.mjs'),
  ])
  if (status !== 0) process.exit(status)
}

/**
 * Replaces this process with a program. Where Node cannot do that, the program runs as a child, and this process ends with it.
 * @param {readonly [string, ...string[]]} argv @returns {Promise<never>}
 */
async function become(argv) {
  if (process.platform !== 'win32') process.execve?.(argv[0], argv, process.env)
  process.exit(await runAttached(argv))
}

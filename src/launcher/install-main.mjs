// @ts-check
/** Installs the npm packages of a checkout, among them Node 24. A program of its own, so that `flock` can run it. */
import { spawn } from 'node:child_process'
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { basename, delimiter, dirname, join } from 'node:path'
import { broughtNode, canRun, doesNotRun } from './brought-node.mjs'
import { catchingSignals, statusOf } from './child.mjs'
import { lockFile, root } from './folders.mjs'
import { isInstalled, writeStamp } from './installed.mjs'
import { LaunchError, report, showElapsed } from './messages.mjs'

/** How much of npm's output an error shows. npm prints the cause first and a long explanation after it. */
const OUTPUT_CHARS = 1200

const wanted = /** @type {import('./installed.mjs').LockFile} */ (
  JSON.parse(readFileSync(lockFile, 'utf8'))
)

/**
 * The words that start npm on a Node. On Windows, `npm` is a batch file that always uses the Node beside it.
 * @param {string} node @returns {readonly string[]}
 */
function npmOn(node) {
  if (process.platform !== 'win32') return ['npm']
  const beside = join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js')
  const script = [process.env.npm_execpath, beside].find(
    (path) => path?.endsWith('npm-cli.js') && existsSync(path),
  )
  return script === undefined ? ['cmd.exe', '/d', '/c', 'npm'] : [node, script]
}

/**
 * Runs `npm ci`, which first empties node_modules, so that nothing half-installed remains. Packages that were fetched
 * before an interruption come from npm's own cache. Install scripts are off, because no package needs one.
 * @param {string} [node] another Node than the user's
 */
async function npmCi(node) {
  const [program = '', ...argv] = npmOn(node ?? process.execPath)
  argv.push('ci', '--ignore-scripts', '--include=dev', '--include=optional')
  argv.push('--no-audit', '--no-fund', '--engine-strict=false', '--loglevel=error')
  // When another npm has started this one to build the package, its options are in the environment.
  argv.push('--global=false', '--location=project', '--dry-run=false')
  if (node !== undefined) process.env.PATH = `${dirname(node)}${delimiter}${process.env.PATH}`
  // Debian's npm has its modules in these folders, where only Debian's own Node looks.
  const env = { ...process.env, NODE_PATH: '/usr/share/nodejs:/usr/lib/nodejs' }
  const child = spawn(program, argv, { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'] })
  let output = ''
  child.once('error', (error) => (output = error.message))
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => (output = (output + chunk).slice(0, OUTPUT_CHARS)))
  // On SIGTERM npm first finishes or undoes its work, which takes a minute. Killing it is safe: an incomplete installation
  // has no stamp and is never used.
  const status = await catchingSignals(statusOf(child), () => child.kill('SIGKILL'))
  if (child.killed) process.exit(130)
  return { status, output, isWhole: status === 0 && isInstalled(root, wanted) }
}

/** npm leaves out packages that the user's Node is too old to run. Then npm runs again, on the Node that it has just installed. */
async function install() {
  const first = await npmCi()
  const brought = broughtNode()
  if (first.isWhole || first.status !== 0 || brought === undefined) return first
  if (!canRun(brought)) throw doesNotRun(brought)
  // The copy of Node must not be below /tmp, which may be mounted noexec.
  const copy = join(mkdtempSync(join(root, '.halab-node-')), basename(brought))
  process.once('exit', () => rmSync(dirname(copy), { recursive: true, force: true }))
  copyFileSync(brought, copy)
  return npmCi(copy)
}

/**
 * npm's scripts find halab's Node as `node` before the user's. The launcher must not start on a Node that does not run,
 * nor on Windows, where npm could not replace a program that is running.
 */
function hideBroughtNode() {
  const brought = broughtNode()
  if (brought === undefined || (process.platform !== 'win32' && canRun(brought))) return
  for (const name of ['node', 'node.cmd', 'node.ps1'])
    rmSync(join(root, 'node_modules/.bin', name), { force: true })
}

async function main() {
  // Another process may have installed the packages while this one waited for the lock. A developer's own `npm install`
  // counts, too.
  if (isInstalled(root, wanted)) return
  const elapsed = showElapsed('npm packages')
  const { isWhole, output } = await install().catch((/** @type {unknown} */ error) => {
    elapsed.end('failed')
    throw error
  })
  elapsed.end(isWhole ? 'installed' : 'failed')
  if (!isWhole)
    throw new LaunchError(
      'npm-failed',
      `npm could not install the packages:\n${output.trim() || 'npm left out packages that it could not fetch'}`,
      'Check the network and that npm is there (npm --version), then run the same command again. Behind a proxy that inspects TLS, set NODE_EXTRA_CA_CERTS to the file with its certificate.',
    )
}

try {
  await main().finally(hideBroughtNode)
  writeStamp()
} catch (error) {
  process.exitCode = report(error)
}

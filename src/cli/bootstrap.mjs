// @ts-check
/**
 * Installs the npm packages, among them Node 24. Run by `./halab` under a lock when the stamp in
 * node_modules is missing or belongs to another package-lock.json. Plain JavaScript without any
 * package, because it runs on the machine's own Node (18 or newer) when nothing is installed yet.
 */
import { spawn, spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isInstalled } from './installed.mjs'

const root = fileURLToPath(new URL('../../', import.meta.url))
const lockFile = `${root}package-lock.json`
const stampFile = `${root}node_modules/.halab-installed`
/** How much of npm's output an error shows. npm prints the cause first and a long explanation after it. */
const OUTPUT_CHARS = 1200

/** @param {string} code @param {string} message @param {string} hint @returns {never} */
function fail(code, message, hint) {
  process.stderr.write(`halab: ${code} ${message}\n  ${hint}\n`)
  process.exit(3)
}

/**
 * Prints how long a step has taken: every second on a terminal, otherwise every ten seconds.
 * @param {string} step
 */
function showElapsed(step) {
  const begin = Date.now()
  const seconds = () => `${Math.round((Date.now() - begin) / 1000)} s`
  const rewrites = process.stderr.isTTY && process.env.TERM !== 'dumb'
  const line = rewrites
    ? () => process.stderr.write(`\r\x1b[K${step} … ${seconds()}`)
    : () => process.stderr.write(`${step} … ${seconds()}\n`)
  line()
  const timer = setInterval(line, rewrites ? 1000 : 10_000)
  return {
    /** @param {string} how */
    end(how) {
      clearInterval(timer)
      process.stderr.write(`${rewrites ? '\r\x1b[K' : ''}${step}: ${how} (${seconds()})\n`)
    },
  }
}

/**
 * Runs `npm ci`, which first empties node_modules, so that nothing half-installed remains. Packages that were fetched
 * before an interruption come from npm's own cache. Install scripts are off, because no package needs one. Even Node
 * 24 comes as an ordinary package, one for each platform.
 * @param {string | undefined} [path] where to look for Node
 * @returns {Promise<{ code: number | null, output: string }>}
 */
function npmCi(path = process.env.PATH) {
  const argv = ['ci', '--ignore-scripts', '--include=dev', '--include=optional']
  argv.push('--no-audit', '--no-fund', '--engine-strict=false', '--loglevel=error')
  // When another npm has started this one to build the package, its options are in the environment.
  argv.push('--global=false', '--location=project', '--dry-run=false')
  return new Promise((resolve) => {
    const child = spawn('npm', argv, {
      cwd: root,
      // Debian's npm has its modules in these folders, where only Debian's own Node looks.
      env: { ...process.env, PATH: path, NODE_PATH: '/usr/share/nodejs:/usr/lib/nodejs' },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => (output = (output + chunk).slice(0, OUTPUT_CHARS)))
    child.on('error', (error) => resolve({ code: null, output: error.message }))
    child.on('close', (code) => resolve({ code, output }))
    for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM']))
      process.once(signal, () => {
        // On SIGTERM npm first finishes or undoes its work, which takes a minute. Killing it is safe: an incomplete
        // installation has no stamp and is never used.
        child.kill('SIGKILL')
        child.once('close', () => process.exit(130))
      })
  })
}

const lockText = readFileSync(lockFile)

/**
 * Writes the stamp that `./halab` looks for. This is the last step, and atomic, so only a complete installation has a
 * stamp.
 */
function stamp() {
  writeFileSync(`${stampFile}.new`, `${process.argv[2]}\n`)
  renameSync(`${stampFile}.new`, stampFile)
}

async function install() {
  // Another process may have installed the packages while this one waited for the lock. A developer's own `npm install`
  // counts, too.
  const wanted = /** @type {import('./installed.mjs').LockFile} */ (JSON.parse(lockText.toString()))
  if (isInstalled(root, wanted)) return stamp()
  const elapsed = showElapsed('npm packages')
  let { code, output } = await npmCi()
  let isWhole = code === 0 && isInstalled(root, wanted)
  // npm leaves out packages that this Node is too old to run. So npm runs again with the newer Node that it has just
  // installed.
  const brought = `${root}node_modules/node-linux-${process.arch}/bin/node`
  if (code === 0 && !isWhole && existsSync(brought)) {
    if (spawnSync(brought, ['-v']).status !== 0) {
      elapsed.end('failed')
      fail(
        'no-glibc',
        `The Node 24 that comes with halab does not run on this machine: ${brought}`,
        'It needs glibc 2.28 or newer. On Alpine and other systems with musl, run halab in a Debian container or virtual machine.',
      )
    }
    // The copy of Node must not be below /tmp, which may be mounted noexec.
    const folder = mkdtempSync(`${root}.halab-node-`)
    process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
    copyFileSync(brought, `${folder}/node`)
    ;({ code, output } = await npmCi(`${folder}:${process.env.PATH}`))
    isWhole = code === 0 && isInstalled(root, wanted)
  }
  elapsed.end(isWhole ? 'installed' : 'failed')
  if (!isWhole)
    fail(
      'npm-failed',
      `npm could not install the packages:\n${output.trim() || 'npm left out packages that it could not fetch'}`,
      'Check the network and that npm is there (npm --version), then run the same command again. Behind a proxy that inspects TLS, set NODE_EXTRA_CA_CERTS to the file with its certificate.',
    )
  stamp()
}

// This file has no top-level `await`: a Node that is too old could not parse it, and so could not print this error.
if (Number(process.versions.node.split('.')[0]) < 18)
  fail(
    'node-too-old',
    `Node ${process.versions.node} is too old to install halab`,
    'Install Node 20 or newer.',
  )
void install()

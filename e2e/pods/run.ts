/**
 * `npm run test:pods -- [NAME…]` tests the engine pods. It creates a kind cluster, loads halab's images into it, runs
 * e2e/pods/NAME.test.ts or all tests there, and deletes the cluster.
 *
 *   --hold          runs no tests: prints the variables that they need, and keeps the cluster until Ctrl-C
 *   --reload        builds the images again and loads them into the held cluster; needs these variables
 *   --only IMAGE    builds only `lab` or `server`
 *   --labs A,B      builds the lab image only with the programs of these labs
 *   --minutes N     stops after this time
 *   --if-possible   does not fail if the machine is unable to run the tests, or too slow
 */
import { once } from 'node:events'
import { mkdir, mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { stopSignals } from '../../src/cli/stop-signals.ts'
import { runTool } from '../../src/cli/test-run/child.ts'
import { add, NOTHING, type Tally } from '../../src/cli/test-run/tally.ts'
import { removeFolder } from '../../src/disk/index.ts'
import { onPath } from '../../src/engines/kind/docker.ts'
import { checkoutDir } from '../../src/paths.ts'
import { binDir, resolveSets, setFolders } from '../../src/toolchain/index.ts'
import { dockerEngine } from '../kind/own-engine.ts'
import { end, endsOf, runVitest } from '../kind/run-vitest.ts'
import { createCluster } from './cluster.ts'
import { buildImages, type ImageName, loadImages, TAGS } from './images.ts'
import { userNamespacesImage } from './node-image.ts'

const { values, positionals: tests } = parseArgs({
  allowPositionals: true,
  options: {
    hold: { type: 'boolean' },
    reload: { type: 'boolean' },
    only: { type: 'string' },
    labs: { type: 'string' },
    minutes: { type: 'string' },
    'if-possible': { type: 'boolean' },
  },
})
const names = (Object.keys(TAGS) as ImageName[]).filter((name) => name === (values.only ?? name))
if (names.length === 0) throw new Error('--only needs `lab` or `server`')
const labs = values.labs?.split(',')

/** Time limit for ending the labs. `halab down` itself gives up after a minute and a half. */
const END_LABS_MS = 2 * 60_000

using stop = stopSignals()
const signal = values.minutes
  ? AbortSignal.any([stop.signal, AbortSignal.timeout(Number(values.minutes) * 60_000)])
  : stop.signal
const say = (step: string) => console.error(`pods: ${step}`)
const work = { say, signal }
let found: Tally | undefined

if (values.reload) await loadImages(await buildImages(names, labs, work), work)
else {
  try {
    await using undo = new AsyncDisposableStack()
    const { folder, variables } = await setUp(undo)
    if (values.hold) await hold(variables)
    else found = await testAll(folder, { ...process.env, ...variables })
  } catch (error) {
    stop.signal.throwIfAborted()
    console.error(error)
    // If the tests have finished, their results stay valid, even if the cluster could not be cleaned up.
    found ??= notTested(endsOf(String(error)))
  }
  // Print the result last, after all messages of the cleanup.
  if (found) end(found)
}

/** Creates everything that the tests need. They get their own state and sockets, so they never see the user's labs. */
async function setUp(undo: AsyncDisposableStack) {
  const { dockerHost } = undo.use(await dockerEngine(work))
  const docker: Record<string, string> = dockerHost === undefined ? {} : { DOCKER_HOST: dockerHost }
  Object.assign(process.env, docker)
  if (onPath('helm') === undefined) await resolveSets(['helm'], { signal })
  const nodeImage = await userNamespacesImage(work)
  const images = await buildImages(names, labs, work)
  const folder = undo.adopt(await mkdtemp(join(tmpdir(), 'halab-p-')), removeFolder)
  const programs = [dirname(process.execPath), binDir(), setFolders('helm').bin]
  const variables = {
    ...docker,
    PATH: [...programs, process.env['PATH']].join(delimiter),
    KUBECONFIG: join(folder, 'kubeconfig'),
    HALAB_STATE: join(folder, 'state'),
    HALAB_RUNTIME: join(folder, 'run'),
    HALAB_TEST_LAB_IMAGE: TAGS.lab,
    HALAB_TEST_SERVER_IMAGE: TAGS.server,
  }
  for (const each of [variables.HALAB_STATE, variables.HALAB_RUNTIME])
    await mkdir(each, { mode: 0o700 })
  // The user's values would send the tests to another context or namespace.
  delete process.env['HALAB_CONTEXT']
  delete process.env['HALAB_NAMESPACE']
  undo.use(await createCluster(nodeImage, variables.KUBECONFIG, work))
  undo.defer(() => endLabs({ ...process.env, ...variables }))
  await loadImages(images, work)
  return { folder, variables }
}

async function hold(variables: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(variables))
    console.log(`export ${name}='${value.replaceAll("'", `'\\''`)}'`)
  say(`the cluster stays until Ctrl-C, or \`kill ${process.pid}\``)
  // A listener for signals does not keep Node running, but a timer does.
  using _running = setInterval(() => undefined, END_LABS_MS)
  if (!signal.aborted) await once(signal, 'abort')
}

async function testAll(folder: string, env: NodeJS.ProcessEnv): Promise<Tally> {
  say(tests.join(', ') || 'all tests')
  const args = ['--project', 'pods', ...tests.map((name) => `e2e/pods/${name}.test.ts`)]
  const tally = await runVitest(args, join(folder, 'report.json'), { env, signal })
  stop.signal.throwIfAborted()
  return signal.aborted ? add(tally, notTested()) : tally
}

/** Ends the labs that tests have left, because their processes on this machine would outlive the cluster. */
async function endLabs(env: NodeJS.ProcessEnv): Promise<void> {
  const options = { env, signal: AbortSignal.timeout(END_LABS_MS), aside: true }
  await runTool([join(checkoutDir, 'halab'), 'down', '--all'], options)
}

/** Returns the result of tests that did not run or did not finish. */
function notTested(why = ''): Tally {
  const reason = signal.aborted ? `${values.minutes} minutes were not enough` : why
  if (!values['if-possible']) return { ...NOTHING, failed: 1, failures: [reason] }
  say(`not tested, or not completely: ${reason}`)
  return NOTHING
}

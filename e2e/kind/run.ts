/**
 * `npm run test:kind` tests the engine kind with real clusters. The test `walk` starts a lab, breaks it and ends it.
 * The test `engine` covers everything that can happen to a lab. Without a name, both tests run. The test `addons` runs
 * the author gate of the labs with Knative or Linkerd. --all also tests every lesson and lab that declares this engine.
 * The test `charts` checks what Linkerd's charts render. --image only builds the node image and prints its name.
 */
import { mkdir, mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { stopSignals } from '../../src/cli/stop-signals.ts'
import { runTool } from '../../src/cli/test-run/child.ts'
import {
  add,
  NOTHING,
  readGate,
  readLessons,
  type Tally,
  tallyOfGate,
  tallyOfLessons,
  withCrash,
} from '../../src/cli/test-run/tally.ts'
import { removeFolder } from '../../src/disk/index.ts'
import { baseImage } from '../../src/engines/kind/image.ts'
import { requireRoom } from '../../src/engines/machine.ts'
import { checkoutDir } from '../../src/paths.ts'
import { withAddonImages } from './addon-images.ts'
import { canPull, nodeImage } from './node-image.ts'
import { dockerEngine } from './own-engine.ts'
import { end, endsOf, runVitest } from './run-vitest.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    all: { type: 'boolean' },
    image: { type: 'boolean' },
    // For machines that may be unable to run these tests. If that is the case, the reason is printed and does not count
    // as a failure.
    'if-possible': { type: 'boolean' },
    // The tests stop after this many minutes.
    minutes: { type: 'string' },
  },
})
const tests = positionals.length > 0 ? positionals : ['walk', 'engine']
/** Time limit for ending the labs. `halab down` itself gives up after a minute and a half. */
const END_LABS_MS = 2 * 60_000

using stop = stopSignals()
const signal = values.minutes
  ? AbortSignal.any([stop.signal, AbortSignal.timeout(Number(values.minutes) * 60_000)])
  : stop.signal
let begun = false
const say = (step: string) => console.error(`kind: ${step}`)
let found: Tally | undefined

try {
  await using engine = await dockerEngine({ say, signal })
  const env = { ...process.env, ...(engine.dockerHost && { DOCKER_HOST: engine.dockerHost }) }
  Object.assign(process.env, env)
  const image = await imageFor()
  if (values.image) console.log(image)
  else {
    await requireRoom('kind')
    begun = true
    found = await testAll(image)
  }
} catch (error) {
  stop.signal.throwIfAborted()
  const why = endsOf(String(error))
  // If the tests have finished, their results stay valid, even if the engine could not be cleaned up.
  if (found) say(`the cleanup was not complete: ${why}`)
  else found = notTested(why)
}
// Print the result last, after all messages of the cleanup.
if (found) end(found)

/**
 * Returns the result of tests that did not run or did not finish. With --if-possible this is not a failure, because the
 * machine may be unable to run the tests, or too slow.
 */
function notTested(why = ''): Tally {
  const reason = signal.aborted ? `${values.minutes} minutes were not enough` : why
  if (!values['if-possible'] || (begun && !signal.aborted))
    return { ...NOTHING, failed: 1, failures: [reason] }
  say(`not tested, or not completely: ${reason}`)
  return NOTHING
}

async function imageFor(): Promise<string> {
  const given = process.env['HALAB_KIND_IMAGE']
  if (given !== undefined) return given
  const published = baseImage()
  const work = { say, signal }
  if (await canPull(published, work)) return published
  const image = await nodeImage(work)
  return values.all || tests.includes('addons') ? withAddonImages(image, work) : image
}

/** Runs the tests with their own state and sockets, so that they neither see nor end the user's labs. */
async function testAll(image: string): Promise<Tally> {
  const folder = await mkdtemp(join(tmpdir(), 'halab-k-'))
  try {
    const [state, runtime] = [join(folder, 'state'), join(folder, 'run')]
    await Promise.all([state, runtime].map((each) => mkdir(each, { mode: 0o700 })))
    const env = {
      ...process.env,
      PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
      HALAB_KIND_IMAGE: image,
      HALAB_STATE: state,
      HALAB_RUNTIME: runtime,
    }
    say(tests.join(', '))
    const files = tests.map((name) => `e2e/kind/${name}.test.ts`)
    const args = ['--project', 'kind', '--retry=1', ...files]
    const whole = await runVitest(args, join(folder, 'engine.json'), { env, signal })
    if (signal.aborted) {
      await endLabs(env)
      stop.signal.throwIfAborted()
      return add(whole, notTested())
    }
    return values.all ? add(whole, await course(env)) : whole
  } finally {
    await removeFolder(folder).catch((error: unknown) => {
      say(`${folder} stays: ${String(error)}`)
    })
  }
}

/** Ends the labs of interrupted tests. When no lab is left, the engine itself stops within seconds. */
async function endLabs(env: NodeJS.ProcessEnv): Promise<void> {
  const signal = AbortSignal.timeout(END_LABS_MS)
  await runTool([join(checkoutDir, 'halab'), 'down', '--all'], { env, signal })
}

/** Tests every lab that runs on this engine: the blocks of its lessons, its solution and its wrong attempts. */
async function course(env: NodeJS.ProcessEnv): Promise<Tally> {
  const halab = async (...argv: string[]) => {
    const words = [join(checkoutDir, 'halab'), ...argv, '--engine', 'kind', '--json']
    return runTool(words, { env, signal, capture: true })
  }
  say('lessons')
  const lessons = await halab('lessons')
  const read = readLessons(lessons.stdout)
  say('the author gate')
  const gate = await halab('verify')
  const rows = readGate(gate.stdout)
  return add(
    withCrash(read && tallyOfLessons(read), lessons.exitCode),
    withCrash(rows && tallyOfGate(rows), gate.exitCode),
  )
}

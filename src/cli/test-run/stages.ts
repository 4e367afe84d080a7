/**
 * The stages of `halab test`, the cheap ones first: what each runs and how its results are counted. Failures in stages
 * with real clusters are tried a second time, because other work on the machine may have caused them. The report names
 * the tests that passed only on the second try.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { checkoutDir } from '../../paths.ts'
import { runTool, type RunnerOptions } from './child.ts'
import { drawLabs, isLong, keyOfCommit, testedLabs } from './drawn-labs.ts'
import {
  readGate,
  readLessons,
  readVitest,
  tallyOfExit,
  tallyOfGate,
  tallyOfLessons,
  tallyOfPlaywright,
  tallyOfVitest,
  withCrash,
  wrongFiles,
  wrongLabs,
  wrongLessons,
  type Tally,
} from './tally.ts'

export interface StageContext extends RunnerOptions {
  /** Time after which the stages `lessons` and `gate` start no more labs, in ms as `performance.now()` counts them. */
  readonly enoughAt: number
  /** Folder for the runners' reports. It is deleted when the run ends. */
  readonly reports: string
}
export interface Stage {
  readonly name: string
  run(context: StageContext): Promise<Tally>
}

export const stages: readonly Stage[] = [
  tool('prettier', 'prettier', ['--check', '--log-level=warn', '.']),
  // `astro check` must run before eslint and tsc, because it writes the types of the content collections, which both of
  // them read.
  tool('astro', 'astro', ['check', '--tsconfig', 'src/site/tsconfig.json']),
  tool('eslint', 'eslint', ['.']),
  tool('tsc', 'tsc', []),
  tool('imports', 'depcruise', ['src', 'labs', 'graders', 'bench', 'e2e']),
  tool('knip', 'knip', []),
  vitest('unit'),
  vitest('integration'),
  vitest('package'),
  playwright(),
  lessons(),
  // The gate of all labs takes too long for every commit. `halab verify` runs it.
  gate('gate', [], async (key, isLate) => {
    // A run of a long lab that starts in the last minutes would not end in time.
    const labs = (await testedLabs(key)).filter((lab) => !(isLate && isLong(lab)))
    return drawLabs(labs, key)
  }),
  gate('example', ['--course', 'examples/team-course'], async () => []),
]

function program(name: string): string {
  return join(checkoutDir, 'node_modules/.bin', name)
}

function tool(name: string, command: string, argv: readonly string[]): Stage {
  return {
    name,
    run: async (context) => {
      const { exitCode } = await runTool([program(command), ...argv], context)
      return tallyOfExit(exitCode)
    },
  }
}

/**
 * Runs the tests of a Vitest project. A file with a failed test runs a second time as a whole, because the tests of a
 * file share a cluster.
 */
function vitest(project: string): Stage {
  return {
    name: project,
    run: async (context) => {
      const run = async (name: string, files: readonly string[]) => {
        const report = join(context.reports, `${name}.json`)
        const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`]
        const argv = [program('vitest'), 'run', '--project', project, ...reporters, ...files]
        const { exitCode } = await runTool(argv, context)
        return { exitCode, files: readVitest(await textOf(report)) }
      }
      const { exitCode, files: first } = await run(project, [])
      const wrong = wrongFiles(first ?? [])
      const again = wrong.length > 0 ? (await run(`${project}-again`, wrong)).files : null
      return withCrash(first && tallyOfVitest(first, again ?? []), again ? 0 : exitCode)
    },
  }
}

function playwright(): Stage {
  return {
    name: 'browser',
    run: async (context) => {
      const report = join(context.reports, 'browser.json')
      const env = { ...context.env, PLAYWRIGHT_JSON_OUTPUT_FILE: report }
      const argv = [program('playwright'), 'test', '--retries=1', '--reporter=list,json']
      const { exitCode } = await runTool(argv, { ...context, env })
      return withCrash(tallyOfPlaywright(await textOf(report)), exitCode)
    },
  }
}

/** Runs every block of the tested labs' lessons; on a slow machine, as many lessons as there is time for. */
function lessons(): Stage {
  return {
    name: 'lessons',
    run: async (context) => {
      const labs = await testedLabs(await keyOfCommit())
      const run = (words: readonly string[]) => halab(['lessons', ...words, '--json'], context)
      const { exitCode, stdout } = await run([...labs.map(({ id }) => id), ...firstTry(context)])
      const first = readLessons(stdout)
      const wrong = wrongLessons(first ?? [])
      const again =
        wrong.length > 0 ? readLessons((await run([...wrong, ...secondTry(context)])).stdout) : null
      return withCrash(first && tallyOfLessons(first, again ?? []), again ? 0 : exitCode)
    },
  }
}

/**
 * Runs labs untouched, solved, and with one wrong attempt that the commit chooses; on a slow machine, as many labs as
 * there is time for. `course`: the options that name the course. `choose` returns the labs; an empty list means all.
 */
function gate(
  name: string,
  course: readonly string[],
  choose: (key: string, isLate: boolean) => Promise<readonly string[]>,
): Stage {
  return {
    name,
    run: async (context) => {
      const key = await keyOfCommit()
      const run = (words: readonly string[]) =>
        halab(['verify', ...words, ...course, '--sample', key, '--json'], context)
      const labs = await choose(key, minutesLeft(context) < 1)
      const { exitCode, stdout } = await run([...labs, ...firstTry(context)])
      const first = readGate(stdout)
      const wrong = wrongLabs(first ?? [])
      const again =
        wrong.length > 0 ? readGate((await run([...wrong, ...secondTry(context)])).stdout) : null
      return withCrash(first && tallyOfGate(first, again ?? []), again ? 0 : exitCode)
    },
  }
}

/** Labs mostly wait, so three at a time fill two cores. */
function firstTry(context: StageContext): readonly string[] {
  return ['--jobs', '3', '--minutes', String(Math.max(1, minutesLeft(context)))]
}

/**
 * A first try often fails because its labs were short of CPU time, so the second try runs fewer at a time. It may use
 * some of the time that is kept back for the end, because a failure that is not tried again stays a failure.
 */
function secondTry(context: StageContext): readonly string[] {
  return ['--jobs', '2', '--minutes', String(Math.max(SECOND_TRY_MINUTES, minutesLeft(context)))]
}
const SECOND_TRY_MINUTES = 4

function minutesLeft({ enoughAt }: StageContext): number {
  return Math.floor((enoughAt - performance.now()) / 60_000)
}

/** Runs `./halab`. Its progress goes to stderr while it is running, and its results to stdout as JSON at the end. */
function halab(argv: readonly string[], context: StageContext) {
  return runTool([join(checkoutDir, 'halab'), ...argv], { ...context, capture: true })
}

async function textOf(file: string): Promise<string> {
  return readFile(file, 'utf8').catch(() => '')
}

import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { endRun, launchRun } from '../../engines/launch.ts'
import {
  type GateRow,
  type StartRun,
  contentOf,
  forgetAll,
  gateRun,
  junit,
  mustBeReadable,
  openMemory,
  samplePlan,
  solutionOf,
  unfinished,
  verify as runGate,
  wholePlan,
  wrongAttemptsOf,
} from '../../grading/gate/index.ts'
import { labError, loadLab, loadLabs, requireEngine, runsOn } from '../../grading/labs/load.ts'
import { HalabError } from '../../errors.ts'
import { checkoutDir, stateDir } from '../../paths.ts'
import type { EngineName } from '../../wire/lab.ts'
import type { ForCourse } from '../course-option.ts'
import { EXIT } from '../exit.ts'
import { type Io, note, print, printJson } from '../io.ts'
import { mustBeWritable } from '../output-file.ts'
import { programsOf } from '../../wire/addons.ts'
import { prepare } from '../prepare.ts'
import { renderGate, renderRow } from '../render-gate.ts'
import { showAdviceOn } from '../show-mistake.ts'
import type { LoadedLab } from '../../grading/labs/loaded-lab.ts'

export interface VerifyOptions extends ForCourse {
  /** Ids of the labs to verify. If the list is empty, all labs are verified. */
  readonly labs: readonly string[]
  readonly engine: EngineName
  /** Number of rounds. From the second round on, only the solutions and the wrong attempts are run. */
  readonly repeat?: number
  /** Number of labs to run in parallel. */
  readonly jobs?: number
  /** After this many minutes, nothing more is started, and the labs that are not finished are listed. */
  readonly minutes?: number
  /** File to which the results are written as JUnit XML. */
  readonly junit?: string
  /**
   * If set, each lab has only three trials: untouched, with its solution, and with one wrong attempt. This text selects
   * the wrong attempt; `true` stands for the commit hash.
   */
  readonly sample?: string | true
  /** If true, no lab starts while the files of any lab have warnings. */
  readonly strict?: boolean
  /**
   * `resume` continues where an earlier run on the same sources ended. `fresh` first deletes the results of earlier
   * runs.
   */
  readonly resume?: 'resume' | 'fresh'
}

/**
 * Tests labs with their solutions and wrong attempts (the author gate), and prints the results. Returns 1 unless all
 * results are as expected. Throws `lab-broken`, `no-solution`, `bad-attempt` before any lab starts.
 */
export async function verify(options: VerifyOptions, io: Io, signal: AbortSignal): Promise<number> {
  const { labs: ids, engine, repeat = 1, jobs = 1, sample, resume, course = checkoutDir } = options
  const loaded = await labsToVerify(course, ids, engine)
  if (ids.length === 0 && loaded.some(({ spec }) => spec.id === sample))
    throw new HalabError(
      'usage',
      `${sample} comes after --sample, so it was read as the key of --sample and not as a lab`,
      {
        hint: `Write the labs before --sample: halab verify ${sample} --sample`,
      },
    )
  const key = sample === true ? await commit(course) : sample
  const labs = await Promise.all(loaded.map((lab) => planOf(lab, key)))
  const mistakes = await showAdviceOn(course, loaded, io)
  if (options.strict && mistakes > 0)
    throw new HalabError(
      'bad-lab',
      `with --strict, no lab starts until these warnings are corrected`,
      {
        hint: 'Correct them, or leave out --strict.',
      },
    )
  if (options.junit !== undefined) await mustBeWritable(options.junit)
  const programs = new Map(loaded.map(({ spec }) => [spec.id, programsOf(spec.addons)]))
  await prepare('lab', { signal, engine, programs: [...new Set([...programs.values()].flat())] })
  if (key !== undefined) note(io, `one wrong attempt per lab runs, chosen by the key ${key}`)
  const memory = resume && (await memoryOf(course, loaded, engine, resume))
  const start: StartRun = async (lab) => {
    const run = await gateRun(
      await launchRun({ lab, course, engine, programs: programs.get(lab) ?? [] }, signal),
      signal,
    )
    // The next lab starts only when nothing is left of this lab, because otherwise the two would share the machine.
    return { ...run, [Symbol.asyncDispose]: () => endRun(run.name) }
  }
  const began = performance.now()
  const rows = await runGate({
    ...{ labs, rounds: repeat, lanes: jobs, start, signal },
    ...(options.minutes !== undefined && {
      enough: AbortSignal.timeout(options.minutes * 60_000),
    }),
    ...(memory && { memory }),
    // With --json, rows go to standard error, because standard output holds only one document, printed at the end.
    report: (row) =>
      io.json ? note(io, renderRow(row, io.stderr)) : print(io, renderRow(row, io.stdout)),
  })
  const summary = renderGate(rows, performance.now() - began, io.json ? io.stderr : io.stdout)
  if (io.json) note(io, summary)
  else print(io, summary)
  const left = unfinished({ labs, rounds: repeat }, rows)
  if (left.length > 0)
    note(io, `Stopped after ${options.minutes} minutes. Not finished: ${left.join(', ')}`)
  if (io.json)
    printJson(
      io,
      rows.map((row) => contractRow(row, repeat)),
    )
  if (options.junit !== undefined) await writeFile(options.junit, junit(rows))
  return rows.every((row) => row.ok) ? EXIT.done : EXIT.no
}

/**
 * Loads the labs with these ids or, if there are no ids, all labs that run on this engine. Throws `bad-engine` if a lab
 * with one of the ids does not run on it.
 */
async function labsToVerify(
  course: string,
  ids: readonly string[],
  engine: EngineName,
): Promise<readonly LoadedLab[]> {
  if (ids.length > 0) {
    const named = await Promise.all(ids.map((id) => loadLab(course, id)))
    for (const { spec } of named) requireEngine(spec, engine)
    return named
  }
  const { labs, broken } = await loadLabs(course)
  const [first] = broken
  if (!first) return labs.filter(({ spec }) => runsOn(spec, engine))
  throw labError(first)
}

async function planOf(lab: LoadedLab, key: string | undefined) {
  const [attempts] = await Promise.all([wrongAttemptsOf(lab), solutionOf(lab)])
  await mustBeReadable(lab)
  const plan = key === undefined ? wholePlan(attempts) : samplePlan(lab.spec.id, attempts, key)
  return { lab, plan }
}

async function memoryOf(
  course: string,
  labs: readonly LoadedLab[],
  engine: EngineName,
  resume: 'resume' | 'fresh',
) {
  const folder = join(stateDir(), 'gate', engine)
  if (resume === 'fresh') await forgetAll(folder)
  const contents = await Promise.all(
    labs.map(
      async ({ spec }) => [spec.id, await contentOf(checkoutDir, spec.id, engine, course)] as const,
    ),
  )
  return openMemory(folder, new Map(contents))
}

/**
 * Returns the commit hash, which selects the wrong attempt of each lab. So the same sources get the same attempts on
 * every machine.
 */
async function commit(course: string): Promise<string> {
  const asked = promisify(execFile)('git', ['rev-parse', 'HEAD'], { cwd: course })
  return asked.then(
    ({ stdout }) => stdout.trim(),
    () => 'no-commit',
  )
}

function contractRow(
  { lab, run, expected, got, code, ms, round, seed, atRest }: GateRow,
  repeat: number,
) {
  return { lab, run, expected, got, code, ms, ...(repeat > 1 && { round }), seed, atRest }
}

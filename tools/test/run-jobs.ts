/** Runs jobs, each once. The output and the evidence of a job that fails stay in a folder of its own. */
import { appendFileSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { keepArchives } from '../../src/lab/agent/testing/keep-archives.ts'
import { removeFolder } from '../../src/lib/disk/index.ts'
import { checkoutDir } from '../../src/lib/paths.ts'
import { coresHere, memoryHere } from '../../src/lib/resources.ts'
import { runChild } from './child.ts'
import { type Job, limitMinutes, titleOf } from './job.ts'
import { type Tally, tallyOf } from './tally.ts'

export interface Done {
  readonly job: Job
  readonly tally: Tally
  readonly ms: number
  /** The folder with the job's output and evidence. It exists only if the job has failed. */
  readonly results: string
}

export interface RunOptions {
  /** Ends the run, which then throws the signal's reason. */
  readonly stop: AbortSignal
  /** Ends the running jobs as failures, and fails all that have not begun. */
  readonly deadline: AbortSignal
  /** The folder for the results of all jobs. */
  readonly results: string
  readonly env: NodeJS.ProcessEnv
  readonly write: (text: string) => void
  readonly onDone: (done: Done) => void
}

/** A lab that boots needs a whole core, or leaders in the labs beside it miss their renewals. It needs up to 2 GB, too. */
export const AT_ONCE = Math.max(
  1,
  Math.min(Math.floor(coresHere()), Math.floor(memoryHere().totalBytes / 3e9), 8),
)

/** Jobs that share the machine run beside their neighbours in the list. Every other job runs alone. */
export async function runJobs(jobs: readonly Job[], options: RunOptions): Promise<void> {
  const running = new Set<Promise<void>>()
  try {
    for (const job of jobs) {
      while (running.size >= (job.shares ? AT_ONCE : 1)) await Promise.race(running)
      if (options.stop.aborted) break
      const run = runJob(job, options).then((done) => {
        running.delete(run)
        if (!options.stop.aborted) options.onDone(done)
      })
      running.add(run)
      if (!job.shares) await run
    }
    await Promise.all(running)
  } finally {
    await Promise.allSettled(running)
  }
  options.stop.throwIfAborted()
}

async function runJob(job: Job, options: RunOptions): Promise<Done> {
  const { stop, deadline, write } = options
  const began = performance.now()
  const results = join(options.results, titleOf(job).replace(/[^\w.]+/g, '-'))
  await rm(results, { recursive: true, force: true })
  await mkdir(results, { recursive: true })
  // This path has to be short, because the sockets of labs are below it and the length of their paths is limited.
  const folder = await mkdtemp(join(tmpdir(), 'halab-t-'))
  const limit = AbortSignal.timeout(limitMinutes(job) * 60_000)
  let output = ''
  const onOutput = (text: string): void => {
    output += text
    appendFileSync(join(results, 'output.log'), text)
    if (!job.shares) write(text)
  }
  try {
    const env = { ...options.env, ...(await ownFolders(folder)), HALAB_TEST_RESULTS: results }
    const signal = AbortSignal.any([stop, deadline, limit])
    if (!job.shares) write(`\n── ${titleOf(job)}\n`)
    const exitCode = signal.aborted ? null : await runChild(job.argv, { env, signal, onOutput })
    const report = await readFile(join(results, 'report.json'), 'utf8').catch(() => '')
    const cutOff = limit.aborted
      ? `not finished after ${limitMinutes(job)} minutes`
      : 'not finished within --minutes'
    const tally = tallyOf(job, { exitCode, report, output, ...(signal.aborted && { cutOff }) })
    if (tally.failures.length === 0 || stop.aborted) await rm(results, { recursive: true })
    else {
      await keepArchives(join(folder, 'state'), results)
      if (job.shares) write(`\n── ${titleOf(job)}\n${output}`)
    }
    return { job, tally, ms: performance.now() - began, results }
  } finally {
    // An error here must not hide the result of the job.
    await removeFolder(folder).catch((error: unknown) =>
      write(`${folder} stays: ${String(error)}\n`),
    )
  }
}

/**
 * A job has its own state and sockets, so it neither sees nor ends the user's labs. It shares programs and golden
 * snapshots with them. A lab that a job leaves behind ends when its folder is deleted.
 */
async function ownFolders(folder: string): Promise<NodeJS.ProcessEnv> {
  const [state, runtime] = [join(folder, 'state'), join(folder, 'run')]
  for (const each of [state, runtime]) await mkdir(each, { mode: 0o700 })
  const programs = [dirname(process.execPath), join(checkoutDir, 'node_modules/.bin')]
  return {
    PATH: [...programs, process.env['PATH']].join(delimiter),
    HALAB_STATE: state,
    HALAB_RUNTIME: runtime,
    // The runner limits the number of labs. halab's own limit would make tests wait for each other.
    HALAB_MAX_LABS: '0',
    HALAB_SPARE: 'off',
    TMPDIR: folder,
    ASTRO_TELEMETRY_DISABLED: '1',
  }
}

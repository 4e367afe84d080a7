/** Remembers which jobs of `npm run test:full` have passed, so that the command continues after an interruption. */
import { randomInt } from 'node:crypto'
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { replaceFileSync } from '../../src/lib/disk/index.ts'
import { type Job, titleOf } from './job.ts'
import type { Done } from './run-jobs.ts'

interface Stored {
  readonly sources: string
  readonly seed: number
  readonly passed: Record<string, Omit<Done, 'job'>>
}

export interface Progress {
  /** The seed of the property tests and the lessons, drawn when the run began. */
  readonly seed: number
  earlier(job: Job): Done | undefined
  keep(done: Done): void
  /** Call this when all jobs have passed. The next run then begins again, with another seed. */
  forget(): void
}

/** What was stored for other `sources` does not count. */
export function openProgress(file: string, sources: string): Progress {
  const found = read(file)
  const stored =
    found?.sources === sources ? found : { sources, seed: randomInt(2 ** 31), passed: {} }
  return {
    seed: stored.seed,
    earlier(job) {
      const done = stored.passed[titleOf(job)]
      return done && { ...done, job }
    },
    keep({ job, ...done }) {
      if (done.tally.failures.length === 0 && !done.tally.notRun) stored.passed[titleOf(job)] = done
      mkdirSync(dirname(file), { recursive: true })
      replaceFileSync({ path: file, content: JSON.stringify(stored), mode: 0o644 })
    },
    forget: () => rmSync(file, { force: true }),
  }
}

function read(file: string): Stored | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Stored
  } catch {
    return undefined
  }
}

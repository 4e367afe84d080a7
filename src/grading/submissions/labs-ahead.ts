/** Hands out the labs for submissions, and boots the next ones while the present submissions run. */
import { GRADE_LIMITS } from './limits.ts'
import type { SubmissionLab } from './run-work.ts'

/** A lab that was started before a submission needed it. Disposing of it ends the lab, even during its boot. */
export interface LabAhead extends AsyncDisposable {
  readonly isBooting: boolean
  /** Resolves when the lab is ready. If it is not as good as a new lab, this ends the lab and rejects. */
  take(): Promise<SubmissionLab>
}

export interface LabSource {
  /** How many labs the submissions need in all. */
  readonly needed: number
  /** How many labs may be ahead at the same time. */
  readonly mostAhead: number
  readonly signal: AbortSignal
  /** Whether the machine can boot another lab beside this many that are booting. It is called at regular intervals. */
  hasRoom(booting: number): boolean
  start(): Promise<SubmissionLab>
  startAhead(): LabAhead
}

/** Disposing of it ends the labs that no submission has taken. */
export interface LabSupply extends AsyncDisposable {
  /** Resolves with a ready lab that nothing has used. The caller ends it. */
  take(): Promise<SubmissionLab>
}

export function supplyLabs(source: LabSource): LabSupply {
  const { signal } = source
  const ahead: LabAhead[] = []
  let { needed } = source
  /** Labs that submissions are waiting for. */
  let awaited = 0

  const timer = setInterval(() => {
    const hasRoom = source.hasRoom(awaited + ahead.filter(({ isBooting }) => isBooting).length)
    if (hasRoom && !signal.aborted && ahead.length < Math.min(needed, source.mostAhead))
      ahead.push(source.startAhead())
  }, GRADE_LIMITS.aheadEveryMs)

  async function nextLab(): Promise<SubmissionLab> {
    // What went wrong with a lab before a submission got it must not become the result of this submission.
    const early = await ahead
      .shift()
      ?.take()
      .catch(() => undefined)
    if (early) return early
    signal.throwIfAborted()
    return source.start()
  }

  return {
    take() {
      needed -= 1
      awaited += 1
      return nextLab().finally(() => (awaited -= 1))
    },
    async [Symbol.asyncDispose]() {
      clearInterval(timer)
      await Promise.all(ahead.splice(0).map((lab) => lab[Symbol.asyncDispose]()))
    },
  }
}

/** Hands out the labs for submissions, and boots the next ones while the present submissions run. */
import type { SubmissionLab } from './run-work.ts'

/** A lab that was started before a submission needed it. Disposing of it ends the lab, even during its boot. */
export interface LabAhead extends AsyncDisposable {
  readonly isBooting: boolean
  /** Resolves when the boot is over, whether it has succeeded or not. */
  readonly booted: Promise<void>
  /** Resolves when the lab is ready. If it is not as good as a new lab, this ends the lab and rejects. */
  take(): Promise<SubmissionLab>
}

export interface LabSource {
  /** How many labs the submissions need in all. */
  readonly needed: number
  /** How many labs may be ahead at the same time. */
  readonly mostAhead: number
  readonly signal: AbortSignal
  /** Whether the machine can boot another lab beside this many that are booting. */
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

  function bootAhead(): void {
    while (!signal.aborted && ahead.length < Math.min(needed, source.mostAhead)) {
      if (!source.hasRoom(awaited + ahead.filter(({ isBooting }) => isBooting).length)) return
      const lab = source.startAhead()
      ahead.push(lab)
      void lab.booted.then(bootAhead)
    }
  }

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
    async take() {
      needed -= 1
      awaited += 1
      const lab = await nextLab().finally(() => (awaited -= 1))
      bootAhead()
      return lab
    },
    async [Symbol.asyncDispose]() {
      needed = 0
      await Promise.all(ahead.splice(0).map((lab) => lab[Symbol.asyncDispose]()))
    },
  }
}

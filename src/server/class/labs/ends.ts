/**
 * The end of a class: it is closed when its time is over, and the labs of its learners are paused. Labs are never
 * deleted here. With more time, they continue.
 */
import { HalabError, isHalabError } from '../../../lib/errors.ts'
import type { RunSummary } from '../../../wire/lab.ts'
import type { Person } from '../../people/person.ts'
import type { Runs } from '../../runs.ts'
import type { ClassBook } from '../book.ts'
import { CLASS_LIMITS } from '../limits.ts'
import type { ClassRecord, Member } from '../records.ts'
import { endOf, isOver } from '../state.ts'
import { fewAtATime } from './few-at-a-time.ts'
import type { LearnerLab } from './learner-labs.ts'
import { LAB_LIMITS } from './limits.ts'

export interface Ends {
  /** Closes classes whose time is over. */
  closeClasses(): void
  hasTime(member: Member): boolean
  /** Throws `class-over` if this is a learner whose time is over. */
  requireTime(person: Person): void
  /** Pauses labs of learners whose time is over, and resumes those of learners who have got more time. */
  pauseAndResume(labs: readonly LearnerLab[]): Promise<void>
}

interface EndsOptions {
  readonly classes: ClassBook
  readonly runs: Runs
  /** Reserves CPU for a paused lab. Returns false if there is none. */
  readonly mayResume: (run: RunSummary) => boolean
  /** Whether a page of this person is open. */
  readonly isHere: (person: string) => boolean
  readonly now: () => number
  readonly warn: (error: unknown, what: string) => void
}

export function createEnds(options: EndsOptions): Ends {
  const { classes, runs, mayResume, isHere, now, warn } = options
  const hasTime = (member: Member) => {
    const record = classes.find(member.classId)
    return record !== undefined && !isOver(endOf(record, member), now())
  }
  const actionFor = ({ users, run }: LearnerLab): Action | undefined => {
    const inTime = users.filter(hasTime)
    if (inTime.length === 0) return run.state === 'ready' ? PAUSE : undefined
    // The lab of a learner who has left continues when they come back. Until then it would only take CPU time.
    const isWanted = inTime.some(({ id }) => isHere(id))
    return run.paused?.by === 'class' && isWanted && mayResume(run) ? RESUME : undefined
  }

  return {
    hasTime,
    closeClasses() {
      for (const record of classes.list()) {
        const end = plannedEnd(record)
        if (record.closedAt !== null || end === null || !isOver(end, now())) continue
        classes.save({ ...record, closedAt: end })
        classes.log(record.id, { at: end, actor: 'halab', what: 'closed the class', about: null })
      }
    },
    requireTime({ id }) {
      const member = classes.member(id)
      if (member?.role !== 'learner' || hasTime(member)) return
      throw new HalabError('class-over', 'The class has ended, so your labs are paused', {
        hint: 'They are not deleted. Your instructor can give you more time.',
      })
    },
    async pauseAndResume(labs) {
      const due = labs.flatMap((lab) => {
        const action = actionFor(lab)
        return action ? [{ name: lab.run.name, ...action }] : []
      })
      await fewAtATime(due, LAB_LIMITS.atATime, async ({ name, path, body }) => {
        try {
          await (await runs.connect(name, 'pool')).post(path, body)
        } catch (error) {
          if (!hasChanged(error)) warn(error, `${name}: ${path} failed`)
        }
      })
    },
  }
}

/** Whether the lab has ended or changed its state since it was listed. The next round sees the new state. */
const hasChanged = (error: unknown): boolean =>
  isHalabError(error) && ['lab-gone', 'lab-not-ready'].includes(error.code)

interface Action {
  readonly path: string
  readonly body: object
}
const PAUSE: Action = { path: '/v1/pause', body: { by: 'class' } }
const RESUME: Action = { path: '/v1/resume', body: {} }

/**
 * When the class will be closed. A class without an end is closed after a day, because its instructor has forgotten it.
 * A course of a learning platform lasts for months.
 */
function plannedEnd({ openedAt, endsAt, isLms }: ClassRecord): string | null {
  if (isLms) return endsAt
  const lastMs = Date.parse(openedAt) + CLASS_LIMITS.openHours * 3_600_000
  return endsAt ?? new Date(lastMs).toISOString()
}

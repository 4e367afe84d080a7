/** Computes which labs the open classes need right now, from everything that the server knows about them. */
import type { CourseLesson } from '../../pool/course.ts'
import type { ClassBook } from '../book.ts'
import type { ClassRecord, Member } from '../records.ts'
import { demandsOf, type Demands } from './demands.ts'
import type { LearnerLabs } from './learner-labs.ts'
import type { Orders } from './orders.ts'
import type { Queue, Waiting } from './queue.ts'

export interface Needs {
  demands(): Demands
  /** Learners in the queue, without those who have just got their lab. */
  waiting(): readonly Waiting[]
  /** Takes note of the labs that each learner has passed. */
  pass(labs: ReadonlyMap<string, readonly string[]>): void
}

interface NeedsOptions {
  readonly classes: ClassBook
  readonly labs: LearnerLabs
  readonly orders: Orders
  readonly queue: Queue
  readonly course: readonly CourseLesson[]
  /** Whether a page of this person is open. */
  readonly isHere: (person: string) => boolean
}

export function createNeeds(options: NeedsOptions): Needs {
  const { classes, labs, orders, queue, course, isHere } = options
  let passed: ReadonlyMap<string, readonly string[]> = new Map()
  const running = (person: string) => labs.of(person).map(({ lab }) => lab)

  /** The labs that each of these learners is running or has passed. */
  const servedOf = (party: readonly Member[]): ReadonlySet<string> => {
    const each = party.map(({ id }) => [...(passed.get(id) ?? []), ...running(id)])
    return new Set(each.flat().filter((lab) => each.every((served) => served.includes(lab))))
  }

  const waiting = () =>
    queue.list().filter(({ person, lab, isPaused }) => isPaused ?? !running(person).includes(lab))

  /** What a class needs besides the labs for which its learners are waiting. */
  const demandsIn = (record: ClassRecord, queued: readonly Waiting[]): Demands => {
    const own = queued.filter(({ person }) => classes.member(person)?.classId === record.id)
    const learners = classes.learners(record.id)
    const onServer = learners.filter(({ report }) => report === null)
    // A team needs one lab.
    const parties = [...Map.groupBy(onServer, ({ id, team }) => team ?? id).values()]
    const seats = Math.min(record.seatLimit, classes.rosterSize(record.id) ?? Infinity)
    const ordered = orders.of(record.id)
    const { firm, soft } = demandsOf({
      waiting: own.map(({ lab }) => lab),
      lessonLab: course.find(({ id }) => id === record.lesson)?.lab ?? null,
      orders: ordered,
      learners: parties.map((party) => ({
        isHere: party.some(({ id }) => isHere(id)),
        served: servedOf(party),
      })),
      expected: record.isLms ? parties.length : seats - (learners.length - parties.length),
    })
    // Learners of a platform's course come over weeks, so labs wait for absent ones only if an instructor orders that.
    const waitsForAbsent = !record.isLms || ordered.some(({ count }) => count !== 0)
    return { firm: firm.slice(own.length), soft: waitsForAbsent ? soft : [] }
  }

  return {
    waiting,
    pass(known) {
      passed = known
    },
    demands() {
      const queued = waiting().filter(({ isPaused }) => !isPaused)
      const each = classes.openClasses().map((record) => demandsIn(record, queued))
      return {
        firm: [...queued.map(({ lab }) => lab), ...each.flatMap(({ firm }) => firm)],
        soft: each.flatMap(({ soft }) => soft),
      }
    },
  }
}

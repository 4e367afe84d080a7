/** During an exam, keeps learners from the solutions and recordings of its labs, and from runs that are no attempt. */
import { HalabError } from '../../../lib/errors.ts'
import { withoutSeed } from '../../../wire/exam.ts'
import type { Ledger } from '../../../wire/homework-api.ts'
import type { RunSummary } from '../../../wire/lab.ts'
import type { Person } from '../../people/person.ts'
import type { Visitors } from '../../people/visitors.ts'
import type { ClassBook } from '../book.ts'
import type { Sharing } from '../teams/sharing.ts'
import type { HomeworkBook, Place } from './book.ts'
import { assignedLabs } from './results.ts'
import { isRunning, openExams } from './rules.ts'

export interface Exams {
  /** The labs that are under an exam for a learner; none for staff. Without a person, those of all classes. */
  closedTo(person: Person | null): readonly string[]
  /** Throws `in-exam` if the lab is under an exam for this person. */
  requireOpen(person: Person, lab: string): void
  /** The person's running attempt in the run of this name. */
  attemptIn(
    person: Person,
    run: string,
  ): { readonly place: Place; readonly lab: string } | undefined
  /** Those of the person's runs that the person may see. */
  shownTo(person: Person, runs: readonly RunSummary[]): readonly RunSummary[]
  /** Visitors that also refuse every request and WebSocket for a run of an exam's lab that is no running attempt. */
  guard(visitors: Visitors): Visitors
}

interface Sources {
  readonly book: HomeworkBook
  readonly classes: ClassBook
  readonly sharing: Sharing
  readonly now: () => number
}

export function createExams({ book, classes, sharing, now }: Sources): Exams {
  const examsOf = (classId: string): readonly Ledger[] => openExams(book.of(classId), now())

  const exams: Exams = {
    closedTo(person) {
      if (!person) return classes.list().flatMap(({ id }) => assignedLabs(examsOf(id)))
      const { role, classId } = person
      return role === 'learner' && classId !== null ? assignedLabs(examsOf(classId)) : []
    },
    requireOpen(person, lab) {
      if (!exams.closedTo(person).includes(lab)) return
      throw new HalabError('in-exam', 'This lab is part of an exam that is not over yet', {
        hint: 'Start your attempt under “Assignments” at the top of the page. Solutions and replays return after the exam.',
      })
    },
    attemptIn({ id: person, classId }, run) {
      if (classId === null) return undefined
      for (const { assignment, work } of examsOf(classId)) {
        const found = work.find(
          (each) => each.person === person && each.run === run && isRunning(each),
        )
        if (found) return { place: { classId, assignment: assignment.id, person }, lab: found.lab }
      }
      return undefined
    },
    shownTo(person, runs) {
      const closed = exams.closedTo(person)
      // A lab that does not answer is listed with the seed from its file.
      return runs.flatMap((run) => {
        if (!closed.includes(run.lab)) return run
        return exams.attemptIn(person, run.name) ? withoutSeed(run) : []
      })
    },
    guard: (visitors) => ({
      ...visitors,
      async admit(...asked) {
        const visitor = await visitors.admit(...asked)
        const [, , name] = asked
        if (!visitor?.labOwner || name === undefined) return visitor
        const { person, labOwner } = visitor
        if (exams.closedTo(person).length === 0 || exams.attemptIn(person, name)) return visitor
        const run = (await sharing.runningOf(labOwner)).find((each) => each.name === name)
        if (!run) throw new HalabError('unknown-run', `You have no lab named ${name}`)
        exams.requireOpen(person, run.lab)
        return visitor
      },
    }),
  }
  return exams
}

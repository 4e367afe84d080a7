/** Which labs are under an exam. Teams do not share these labs, and the debriefing does not show them. */
import type { HomeworkBook } from './book.ts'
import { assignedLabs } from './results.ts'
import { isExamOn } from './rules.ts'

/** Whether this lab is under an exam in this class: from the time to open until the last learner's deadline. */
export type IsExamLab = (classId: string, lab: string) => boolean

export function examLabsIn(book: HomeworkBook, now: () => number): IsExamLab {
  return (classId, lab) =>
    assignedLabs(book.of(classId).filter((ledger) => isExamOn(ledger, now()))).includes(lab)
}

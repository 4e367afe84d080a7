/** What the debriefing and the table of tasks are computed from. */
import type { CourseLesson } from '../../pool/course.ts'
import type { ProgressBook } from '../../store/progress.ts'
import type { ClassBook } from '../book.ts'
import type { FindClips } from './clips.ts'
import type { RunBook } from './run-book.ts'
import type { IsWithheld } from './withheld.ts'
import type { KnownLab } from './wrong-ways.ts'

export interface DebriefingSources {
  readonly classes: ClassBook
  readonly course: readonly CourseLesson[]
  readonly runs: RunBook
  readonly findClips: FindClips
  readonly isWithheld: IsWithheld
  /** The people whose runs count for this learner, in the table and for offers. */
  readonly ownersFor: (person: string) => readonly string[]
  readonly progressOf: (person: string) => ProgressBook
  /** These labs in the order of the course, each once. Those that do not exist or are broken are left out. */
  readonly labsWith: (ids: readonly string[]) => Promise<readonly KnownLab[]>
}

/** The contents of the certificate, from the course and the learner's progress. */
import type { LabProgress } from '../../wire/server-api.ts'
import {
  type CourseOutline,
  type Known,
  type OutlineModule,
  type Tallies,
  type Tally,
  asCounted,
  oneForEachLab,
  standingOf,
  talliesOf,
} from './outline.ts'

export interface PassedLab extends Pick<LabProgress, 'score' | 'max' | 'at'> {
  readonly title: string
}
export interface CertifiedModule {
  readonly label: string
  readonly labs: Tally
  readonly passed: readonly PassedLab[]
}
export interface Certificate {
  /** True if the labs of all modules without a track were passed, and those of one track, except for electives. */
  readonly complete: boolean
  readonly tallies: Tallies
  readonly modules: readonly CertifiedModule[]
  /** Times of the first and the last work on the course, in ISO format; null if nothing has been done yet. */
  readonly first: string | null
  readonly last: string | null
}

export function certificateOf(
  course: CourseOutline,
  known: Known,
  pointsOf: (lab: string) => number,
): Certificate {
  const lessons = course.flatMap((module) => module.lessons)
  const tallies = talliesOf(lessons, known, pointsOf)
  const { first, last } = daysOf(known)
  const modules = course.map((module) => certifiedModule(module, known))
  return { complete: isComplete(course, known), tallies, modules, first, last }
}

function isComplete(course: CourseOutline, { passedLabs }: Known): boolean {
  const labsOf = (track: string | undefined) =>
    course
      .filter((module) => module.track === track)
      .flatMap(({ lessons, electives = [] }) =>
        lessons.flatMap(({ lab }) => lab ?? []).filter((lab) => !electives.includes(lab)),
      )
  const arePassed = (labs: readonly string[]) =>
    labs.length > 0 && labs.every((lab) => passedLabs.includes(lab))
  const tracks = course.flatMap(({ track }) => track ?? [])
  return (
    arePassed(labsOf(undefined)) &&
    (tracks.length === 0 || tracks.some((track) => arePassed(labsOf(track))))
  )
}

function certifiedModule({ label, lessons }: OutlineModule, known: Known): CertifiedModule {
  const counted = lessons.map((lesson) => asCounted(lesson, known))
  const passed = oneForEachLab(counted).flatMap((lesson): PassedLab[] => {
    const { standing, result } = standingOf(lesson, known)
    if (standing !== 'done' || !result) return []
    const { score, max, at } = result
    return [{ title: lesson.title, score, max, at }]
  })
  const { labs } = talliesOf(lessons, known, () => 0)
  return { label, labs, passed }
}

/**
 * Returns the first and the last day of work. Opening a lesson again is not work, so the last day is the day of the
 * last result.
 */
function daysOf({ lessons, labResults, questions }: Known) {
  const reached = [
    ...labResults.map(({ at }) => at),
    ...questions.map(({ at }) => at),
    ...lessons.flatMap(({ doneAt }) => doneAt ?? []),
  ].sort()
  const begun = [...reached, ...lessons.map(({ seenAt }) => seenAt)].sort()
  return { first: begun[0] ?? null, last: reached.at(-1) ?? begun.at(-1) ?? null }
}

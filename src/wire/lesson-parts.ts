/**
 * Split lessons. A later part has `continues` in its front matter, and works in the running lab of the parts before it.
 * The page, the server and the test of the lessons find the parts in the same way.
 */

export interface LessonPart {
  readonly id: string
  readonly lab?: string | null | undefined
  /** Id of an earlier part of the same lesson. */
  readonly continues?: string | null | undefined
}

/**
 * All parts of the lesson to which `lesson` belongs, in reading order; only `lesson` if it is not split. `course` is in
 * reading order, where the parts follow each other.
 */
export function partsOf<T extends LessonPart>(lesson: T, course: readonly T[]): readonly T[] {
  let from = course.indexOf(lesson)
  let to = from + 1
  while (from > 0 && course[from]?.continues) from -= 1
  while (course[to]?.continues) to += 1
  return course.slice(from, to)
}

/** Says what is wrong with the lesson's `continues`; null if nothing is. */
export function mistakeInPart<T extends LessonPart>(
  lesson: T,
  course: readonly T[],
): string | null {
  const { continues, lab } = lesson
  if (!continues) return null
  const named = course.find(({ id }) => id === continues)
  if (!named) return `there is no lesson ${continues}`
  if (!lab || lab !== named.lab) return `the lesson must have the same lab as ${continues}`
  const parts = partsOf(lesson, course)
  return parts.slice(0, parts.indexOf(lesson)).includes(named)
    ? null
    : `the lesson must come directly after ${continues}, or after another part of it`
}

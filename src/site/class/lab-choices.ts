/** The labs of a class, for the dialogs in which an instructor chooses one. */
import { labState } from '../lab-state/store.ts'
import { oneForEachLab } from '../progress/outline.ts'
import type { Desk } from './desk.ts'
import { chosenLessons } from './seats.ts'

interface ClassLab {
  readonly lab: string
  /** The lab's own title, which may differ from that of its lesson. */
  readonly title: string
}

export function classLabs(desk: Desk): readonly ClassLab[] {
  const titles = new Map(labState().labs.map(({ id, title }) => [id, title]))
  const lessons = chosenLessons(desk.course, desk.state().lessons).flatMap((each) => each.lessons)
  return oneForEachLab(lessons).map(({ lab, title }) => ({ lab, title: titles.get(lab) ?? title }))
}

/** An option of a list. It also has the id, because commands and files name a lab by its id. */
export const labOption = ({ lab, title }: ClassLab): readonly [string, string] => [
  lab,
  `${title} (${lab})`,
]

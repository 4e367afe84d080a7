/** Says whose lab a page shows. */
import { type LabState, labState } from './store.ts'

/** The word for the lab's learner in labels: `you`, or the learner's name for a person who watches. */
export const learnerLabel = (): string => labState().shownBy?.name ?? 'you'

/** `Ann, seat 3 · HA day`. Empty without a class, and while a member of staff has no lab in the window. */
export function whoseLab({
  shownBy,
  isGuest,
  person,
  classTitle,
  run,
}: Pick<LabState, 'shownBy' | 'isGuest' | 'person' | 'classTitle' | 'run'>): string {
  const learner = shownBy ?? (person?.role === 'learner' ? { ...person, classTitle } : undefined)
  if (!learner) return classTitle !== null && run && !isGuest ? `Your own lab · ${classTitle}` : ''
  const who = learner.seat === null ? learner.name : `${learner.name}, seat ${learner.seat}`
  return [who, learner.classTitle].filter(Boolean).join(' · ')
}

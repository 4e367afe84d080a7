/** A lesson on the progress page: its state as a word and a symbol, and the learner's results. */
import { counted } from '../../lib/words.ts'
import { el, setAttributes, setText } from '../elements/dom.ts'
import type { LabState } from '../lab-state/store.ts'
import { type LessonStanding, type OutlineLesson, asCounted, standingOf } from './outline.ts'
import { labPoints, pointsWords, solutionWords } from './words.ts'

export function renderLesson(row: Element, listed: OutlineLesson, state: LabState) {
  const lesson = asCounted(listed, state)
  const { standing, result, questions, solution } = standingOf(lesson, state)
  setAttributes(row, { 'data-standing': standing })
  const words = row.querySelector('.standing')
  if (words) setText(words, standing)
  const { length: asked } = lesson.questions
  // The result of a split lesson's lab is shown once, beside the first part.
  const isLaterPart = lesson.firstPart !== undefined
  const points = isLaterPart
    ? 'the same as above'
    : pointsWords(labPoints(state.labs, lesson.lab), result)
  const noted =
    !isLaterPart && solutionWords(solution, standing === 'done' ? result?.at : undefined)
  row
    .querySelector('.lesson-facts')
    ?.replaceChildren(
      el('li', {}, lesson.lab !== undefined && `Lab: ${points}`),
      el('li', {}, asked > 0 && questionWords(asked, questions)),
      ...(noted ? [el('li', { class: 'noted' }, noted)] : []),
    )
}

function questionWords(asked: number, { answered, right }: LessonStanding['questions']): string {
  const all = counted(asked, 'question')
  return answered === 0 ? all : `${right} of ${all} right`
}

/** Reads the predictions of a lesson from its page, which works for a course of one's own, too. */
import { HalabError } from '../../../lib/errors.ts'
import type { OutlineLesson } from '../../progress/outline.ts'

/** The texts may have `code` between backticks. */
export interface Prediction {
  readonly lesson: string
  readonly id: string
  readonly question: string
  readonly options: readonly string[]
  /** One of the options; undefined if none is the right one. */
  readonly answer: string | undefined
  /** The first paragraph of the explanation. */
  readonly why: string
}

export async function predictionsIn({ id, href, title }: OutlineLesson): Promise<Prediction[]> {
  const response = await fetch(href)
  if (!response.ok) throw new HalabError('no-lesson', `The lesson “${title}” cannot be loaded`)
  const page = new DOMParser().parseFromString(await response.text(), 'text/html')
  return [...page.querySelectorAll<HTMLElement>('predict-first')].map((element) => {
    const { predict = '', answer } = element.dataset
    const paragraphs = element.querySelectorAll('details > p')
    return {
      lesson: id,
      id: predict,
      question: wordsOf(element.querySelector('legend')),
      options: [...element.querySelectorAll('input')].map(({ value }) => value),
      answer,
      // The answer has a paragraph of its own.
      why: wordsOf(paragraphs[answer === undefined ? 0 : 1]),
    }
  })
}

function wordsOf(element: Element | null | undefined): string {
  for (const code of element?.querySelectorAll('code') ?? [])
    code.replaceWith(`\`${code.textContent}\``)
  // A number stays on the line of its unit.
  return element?.textContent.trim().replace(/(?<=\d) (?=s\b)/g, '\u00a0') ?? ''
}

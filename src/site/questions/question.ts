/**
 * A knowledge question in a lesson's text: the possible answers, and whether a given one is right. No function needs
 * a browser, so the page, the build and the tests can use them. The right answers are part of the page, because
 * these questions are not graded.
 */

export type Question =
  | {
      readonly kind: 'single'
      readonly options: readonly string[]
      /** The right option. */
      readonly answer: string
    }
  | {
      readonly kind: 'multiple'
      readonly options: readonly string[]
      /** All right options. There is at least one. */
      readonly answer: readonly string[]
    }
  | {
      readonly kind: 'number'
      readonly answer: number
      /** Largest difference between a right answer and `answer`. 0 if absent. */
      readonly tolerance?: number
      /** Unit that is shown after the field, e.g. `s`. */
      readonly unit?: string
    }
  | {
      readonly kind: 'ordering'
      /** The items in the right order. The page shows them in another order. */
      readonly answer: readonly string[]
    }

export type QuestionKind = Question['kind']

export type Judgement =
  | { readonly state: 'incomplete'; readonly message: string }
  | { readonly state: 'right' | 'wrong'; readonly message: string }

/**
 * Judges an answer. `given` contains the chosen options, or the typed number as its only entry, or the items in the
 * order that the reader chose.
 */
export async function judge(question: Question, given: readonly string[]): Promise<Judgement> {
  switch (question.kind) {
    case 'single':
      if (given.length === 0) return incomplete('Choose one first.')
      return told(given[0] === question.answer, 'Right.', `Not right: you chose “${given[0]}”.`)
    case 'multiple':
      return judgeMultiple(question.answer, given)
    case 'number':
      return judgeNumber(question, given[0] ?? '')
    case 'ordering': {
      const placed = question.answer.filter((item, index) => given[index] === item).length
      const words = `Not right: ${placed} of ${question.answer.length} are in the right place.`
      return told(placed === question.answer.length, 'Right.', words)
    }
  }
}

function judgeMultiple(answer: readonly string[], given: readonly string[]): Judgement {
  if (given.length === 0) return incomplete('Choose at least one first.')
  const found = answer.filter((option) => given.includes(option)).length
  const wrong = given.length - found
  const words = `Not right: you chose ${found} of the ${answer.length} right options${wrong > 0 ? `, and ${wrong} wrong ${wrong === 1 ? 'one' : 'ones'}` : ''}.`
  return told(found === answer.length && wrong === 0, 'Right.', words)
}

/** Loads the code that reads numbers, which a page needs only when one is typed. Null if it cannot be loaded. */
export function loadNumbers() {
  return import('../../grading/answers/numbers.ts').catch(() => null)
}

async function judgeNumber(
  { answer, tolerance = 0, unit }: Extract<Question, { kind: 'number' }>,
  given: string,
): Promise<Judgement> {
  if (given.trim() === '') return incomplete('Type a number first.')
  const numbers = await loadNumbers()
  if (!numbers)
    return incomplete('The page could not load the code that checks numbers. Reload the page.')
  const { numberOf, readAny } = numbers
  const read = (unit ? numberOf(unit === 's' ? 'seconds' : unit) : readAny)(given)
  if (!('said' in read)) return incomplete(read.why)
  const value = read.said
  // Rounding errors must not decide whether the answer is right.
  const right = Math.abs(value - answer) <= tolerance + 1e-9 * Math.max(1, Math.abs(answer))
  const close = right && value !== answer ? 'Right: that is close enough.' : 'Right.'
  return told(right, close, `Not right: you answered ${given.trim()}.`)
}

/**
 * Returns the items in a wrong order. The order is always the same for a question, so that a static page and a reload
 * show the same order.
 */
export function shuffled(id: string, items: readonly string[]): readonly string[] {
  const order = items
    .map((item, index) => ({ item, index, key: hash(`${id} ${item}`) }))
    .sort((a, b) => a.key - b.key || a.index - b.index)
  const isRight = order.every(({ index }, place) => index === place)
  return (isRight ? [...order.slice(1), ...order.slice(0, 1)] : order).map(({ item }) => item)
}

/** Returns the 32-bit FNV-1a hash of a text. */
function hash(text: string): number {
  let value = 0x811c9dc5
  for (const char of text) value = Math.imul(value ^ (char.codePointAt(0) ?? 0), 0x01000193)
  return value >>> 0
}

/** Describes the author's mistake in a question. Null if there is no mistake. */
export function mistakeIn(question: Question): string | null {
  switch (question.kind) {
    case 'single':
      return (
        mistakeInOptions(question.options) ??
        (question.options.includes(question.answer)
          ? null
          : `answer "${question.answer}" is not one of its options`)
      )
    case 'multiple': {
      const stray = question.answer.find((each) => !question.options.includes(each))
      return (
        mistakeInOptions(question.options) ??
        (question.answer.length === 0 ? 'answer is empty' : null) ??
        (stray === undefined ? null : `answer "${stray}" is not one of its options`)
      )
    }
    case 'number':
      if (!Number.isFinite(question.answer)) return 'answer is not a number'
      return (question.tolerance ?? 0) >= 0 ? null : 'tolerance is negative'
    case 'ordering':
      return mistakeInOptions(question.answer)
  }
}

function mistakeInOptions(options: readonly string[]): string | null {
  if (options.length < 2) return 'it needs at least two options'
  const twice = options.find((each, index) => options.indexOf(each) < index)
  return twice === undefined ? null : `"${twice}" is listed twice`
}

function incomplete(message: string): Judgement {
  return { state: 'incomplete', message }
}

function told(right: boolean, rightWords: string, wrongWords: string): Judgement {
  return right ? { state: 'right', message: rightWords } : { state: 'wrong', message: wrongWords }
}

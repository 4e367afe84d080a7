/** Grades each company's design by the rules that the form in the lesson uses, too. */
import {
  COMPANIES,
  type Company,
  type Design,
  KIND_NAMES,
  readDesign,
  review,
  summaryOf,
} from '../labs/design-review/rules/index.ts'
import { SHOWN_FINDINGS } from '../labs/design-review/rules/limits.ts'
import {
  type Check,
  type Verdict,
  defineGrader,
  fail,
  judgeLongAnswer,
  pass,
} from '../src/grading/index.ts'

export const grader = defineGrader({
  lab: 'design-review',
  tasks: {
    shop: reviewed(COMPANIES.shop),
    factory: reviewed(COMPANIES.factory),
    payments: reviewed(COMPANIES.payments),
  },
})

function reviewed(company: Company): Check {
  const { id } = company
  const unanswered = `The lab has no design yet. Send one from the form in the lesson, or fill in ${id}.yaml and run \`lab answer ${id} --file ${id}.yaml\`.`
  return async (context) => {
    const verdict = await judgeLongAnswer(context, id, readDesign, ({ said }) =>
      verdictOn(said, company),
    )
    return verdict.code === 'unanswered' ? { ...verdict, message: unanswered } : verdict
  }
}

/** The reason code is that of the first problem. */
function verdictOn(design: Design, company: Company): Verdict {
  const result = review(design, company)
  const summary = summaryOf(result, company)
  const [first] = result.findings
  if (!first) return pass(summary)
  const shown = result.findings
    .slice(0, SHOWN_FINDINGS)
    .map(
      ({ kind, reason, lesson }, at) =>
        `(${at + 1}) ${KIND_NAMES[kind]}: ${reason} Lesson: ${lesson}.`,
    )
  const more =
    result.findings.length > shown.length ? ['Solve these problems to see the others.'] : []
  return fail(first.code, [summary, ...shown, ...more].join(' '))
}

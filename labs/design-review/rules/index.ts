/**
 * The rules of the design review: twelve choices, three companies, and what a review finds in a design. The lab's grader
 * and the form in the lesson both use them, so they are pure and run in a browser, too.
 */
export {
  CHOICES,
  CHOICE_IDS,
  isComplete,
  leftToProvider,
  missingIn,
  type ChoiceId,
  type Design,
  type Draft,
} from './choices.ts'
export { COMMON_NEEDS } from './common-needs.ts'
export { COMPANIES, type Company, type CompanyId } from './companies.ts'
export { LESSONS, type Lesson, type ProblemCode, type Remark } from './finding.ts'
export { KIND_NAMES, review, summaryOf, type Review } from './review.ts'
export { designLine, readDesign, readDraft, template } from './text.ts'

/** Gives a design to the running lab, as the answer to its company's task. */
import { type CompanyId, type Design, designLine } from '../../../labs/design-review/rules/index.ts'
import { errorWords } from '../elements/error-block.ts'
import { answerTask } from '../lab-state/actions.ts'
import { labState } from '../lab-state/store.ts'

const NO_LAB = 'No lab is running. Start the lab, and send the design again. Your choices are kept.'

/** Resolves with a sentence that says what happened. */
export async function sendDesign(company: CompanyId, design: Design): Promise<string> {
  if (labState().run === null) return NO_LAB
  const before = resultOf(company)
  const error = await answerTask(company, designLine(design))
  if (error) return errorWords(error)
  const result = resultOf(company)
  // There is neither an error nor a new result if the lab or the session has just ended.
  if (!result || result === before) return NO_LAB
  if (result.status === 'error') return `The lab could not grade the design. ${errorWords(result)}`
  if (result.status === 'fail') return 'The lab has the design, but the task is not passed yet.'
  return result.later?.status === 'fail'
    ? 'The lab has the design. It does not pass, but an earlier one did, so the task stays passed.'
    : 'The lab has the design, and the task is passed.'
}

const resultOf = (task: string) => labState().results?.tasks.find(({ id }) => id === task)

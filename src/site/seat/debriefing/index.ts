/** What a learner's lesson contributes to the class's debriefing: predictions, and runs that the learner offers. */
import { offerRuns } from './offer.ts'
import { sendPredictions } from './predictions.ts'

export function joinDebriefing(signal: AbortSignal): void {
  sendPredictions(signal)
  offerRuns(signal)
}

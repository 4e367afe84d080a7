/**
 * Defines the elements of the dock and of a lesson's tasks. Their own modules do not, so that they can be in the file
 * that all scripts share (`chunks.ts`).
 */
import '../tasks/run-blocks.ts'
import { LabTask } from '../tasks/lab-task.ts'
import { PredictFirst } from '../tasks/predict-first.ts'
import { LabDock } from './lab-dock.ts'
import { LabHead } from './lab-head.ts'
import { LabStage } from './lab-stage.ts'

customElements.define('lab-head', LabHead)
customElements.define('lab-stage', LabStage)
customElements.define('lab-task', LabTask)
customElements.define('predict-first', PredictFirst)
customElements.define('lab-dock', LabDock)

/** Grades the six drills. Each has the same three tasks: the diagnosis, the repair and the cost. */
import { PARTS } from '../labs/drills/failures.ts'
import { defineGrader } from '../src/grading/index.ts'
import { costStated } from './drills/cost.ts'
import { diagnosed } from './drills/diagnosis.ts'
import { inDrill } from './drills/drill.ts'
import { repaired } from './drills/repair.ts'

export const grader = defineGrader({
  lab: 'drills',
  tasks: Object.fromEntries(
    PARTS.map((_, i) => i + 1).flatMap((number) => [
      [`what-${number}`, inDrill(number, diagnosed)],
      [`repair-${number}`, inDrill(number, repaired)],
      [`cost-${number}`, inDrill(number, costStated)],
    ]),
  ),
})

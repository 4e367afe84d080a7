/** Grades the last game of the lab game-day. A new game replaces the verdicts of the one before it. */
import { defineGrader } from '../src/grading/index.ts'
import { applicationWithinBudget, writesWithinBudget } from './game-day/budget.ts'
import { nothingLost } from './game-day/nothing-lost.ts'

export const grader = defineGrader({
  lab: 'game-day',
  tasks: {
    writes: { mode: 'level', check: writesWithinBudget },
    application: { mode: 'level', check: applicationWithinBudget },
    'nothing-lost': { mode: 'level', check: nothingLost },
  },
})

import { defineGrader, requireObserved } from '../src/grading/index.ts'
import { outage, recovered } from './mesh-issuer/expired.ts'
import { renewed } from './mesh-issuer/renewed.ts'

const SOURCES = ['pods', 'app/shop']

export const grader = defineGrader({
  lab: 'mesh-issuer',
  tasks: {
    renewed: requireObserved(SOURCES, renewed),
    outage: requireObserved(SOURCES, outage),
    recovered: requireObserved(SOURCES, recovered),
  },
})

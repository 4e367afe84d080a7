import { defineGrader, requireObserved } from '../src/grading/index.ts'
import { destinationDown, recovered } from './mesh-outages/destination.ts'
import { identityDown } from './mesh-outages/identity.ts'
import { holderLost, leaseHolder } from './mesh-outages/lease.ts'
import { redundant, rolloutSurvives } from './mesh-outages/replicas.ts'

export const grader = defineGrader({
  lab: 'mesh-outages',
  tasks: {
    'identity-down': requireObserved(['pods'], identityDown),
    'destination-down': requireObserved(['pods'], destinationDown),
    recovered: requireObserved(['pods'], recovered),
    redundant: requireObserved(['pods'], redundant),
    'lease-holder': leaseHolder,
    'holder-lost': requireObserved(['pods', 'leases'], holderLost),
    'rollout-survives': requireObserved(['pods'], rolloutSurvives),
  },
})

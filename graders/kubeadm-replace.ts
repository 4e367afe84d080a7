import { defineGrader, requireObserved } from '../src/grading/index.ts'
import { credentialsExist } from './kubeadm-replace/credentials.ts'
import { joined } from './kubeadm-replace/joined.ts'
import { oldMemberRemoved } from './kubeadm-replace/members.ts'
import { survives } from './kubeadm-replace/survives.ts'

export const grader = defineGrader({
  lab: 'kubeadm-replace',
  tasks: {
    'remove-member': requireObserved(['members'], oldMemberRemoved),
    credentials: credentialsExist,
    joined: requireObserved(['members', 'processes'], joined),
    survives: requireObserved(['members', 'faults'], survives),
  },
})

import { answerIs, defineGrader, number } from '../src/grading/index.ts'
import { LEAF_FILES } from './certificates-expire/files.ts'
import { newCertificatesInUse } from './certificates-expire/in-use.ts'
import { kubeconfigRenewed } from './certificates-expire/kubeconfig.ts'
import { allRenewed } from './certificates-expire/renewed.ts'
import { writesWentOn } from './certificates-expire/writes.ts'

export const grader = defineGrader({
  lab: 'certificates-expire',
  tasks: {
    'how-many': (context) =>
      answerIs(context, 'how-many', number(LEAF_FILES.length, { of: 'certificates' })),
    renewed: allRenewed,
    kubeconfig: kubeconfigRenewed,
    'in-use': newCertificatesInUse,
    'writes-went-on': writesWentOn,
  },
})

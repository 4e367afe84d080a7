/** Grades the incident by its results. Until the shop answers, no verdict says more than that it does not. */
import { MISTAKES, mistakeOf } from '../labs/shop-closed/mistakes.ts'
import {
  type GraderContext,
  type Verdict,
  defineIncidentGrader,
  fail,
  judgeAnswer,
  oneNamed,
  pass,
} from '../src/grading/index.ts'
import { clusterRepaired, customersServed } from './shop-closed/repair.ts'
import { shopSurvived } from './shop-closed/survived.ts'

export const grader = defineIncidentGrader({
  lab: 'shop-closed',
  sources: ['app/shop', 'nodes', 'pods', 'endpoints'],
  tasks: { serve: customersServed, cause, repair: clusterRepaired },
  test: { task: 'again', judge: shopSurvived },
})

const readPlace = oneNamed(
  {
    ...Object.fromEntries(MISTAKES.map(({ names }) => [names.join(), names])),
    workload: ['service', 'deployment', 'shop.yaml', 'endpointslice', 'readiness probe'],
    dns: ['coredns', 'corefile', 'resolv.conf'],
    'control-plane': ['kube-apiserver.yaml', 'kube-controller-manager.yaml', 'etcd.yaml'],
  },
  'Name the file or object that contains the mistake, such as /etc/hosts.',
)

function cause(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'cause', readPlace, ({ said }) =>
    said === mistakeOf(context.seed).names.join()
      ? pass('That is right.')
      : fail(
          'wrong-answer',
          'The mistake is not there. Follow the symptoms back to the root cause.',
        ),
  )
}

import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { hintsFor } from './hints.ts'
import { COMPANIES, template } from './rules/index.ts'

export const lab = defineLab({
  id: 'design-review',
  title: 'Design review',
  module: 'production',
  minutes: 35,
  // The tasks do not look at the cluster, so it is as small as a lab can be.
  topology: { controlPlanes: 1, workers: 0, etcd: 'stacked', balancers: 1 },
  setup: writeTemplates,
  engines: ['namespaces'],
  notOn: {
    kind: 'This lab reviews designs and does not use its cluster, so it needs no real kubelets.',
  },
  tasks: Object.values(COMPANIES).map((company) => ({
    id: company.id,
    title: `Design a cluster for ${company.name}`,
    points: 2,
    kind: 'question',
    sameInEveryRun: true,
    answerHelp:
      'Use the form in the lesson, or type the design here: control-plane=… zones=… backup=…',
    hints: hintsFor(company),
  })),
})

async function writeTemplates({ writeFile }: SetupContext): Promise<void> {
  for (const company of Object.values(COMPANIES))
    await writeFile('workstation', `${company.id}.yaml`, template(company))
}

/** The files of a new lab. It is small and passes the gate, so that its author can change one thing at a time. */
import { titleOf } from './title.ts'

export interface NewLab {
  readonly id: string
  readonly module: string
  /** Whether the lab is part of halab's own course, whose files import by path. */
  readonly inCheckout: boolean
}

/** The content of each file, by its path in the course. */
export function labFiles(lab: NewLab): Readonly<Record<string, string>> {
  const folder = `labs/${lab.id}`
  return {
    [`${folder}/lab.ts`]: definition(lab),
    [`graders/${lab.id}.ts`]: grader(lab),
    [`${folder}/solution.sh`]: SOLUTION,
    [`${folder}/wrong/still-running--kubelet-stopped.sh`]: KUBELET_STOPPED,
    [`${folder}/wrong/still-running--other-manifest.sh`]: OTHER_MANIFEST,
    [`${folder}/wrong/wrong-answer--running.sh`]: WRONG_ANSWER,
    [`content/${lab.module}/${lab.id}.mdx`]: lesson(lab),
  }
}

const definition = ({ id, module, inCheckout }: NewLab) => `\
/** What the cluster consists of, how it is prepared, and what the learner has to do. */
import { defineLab } from '${inCheckout ? '../../src/grading/index.ts' : 'halab'}'

export const lab = defineLab({
  id: '${id}',
  title: '${titleOf(id)}',
  module: '${module}',
  minutes: 5,
  topology: { controlPlanes: 1, workers: 1, etcd: 'stacked', balancers: 1 },
  // Runs before the lab is ready. For example: setup: ({ apply }) => apply('web.yaml')
  setup: async () => {},
  engines: ['namespaces'],
  notOn: { kind: 'It has not been tested there.' },
  tasks: [
    {
      id: 'stop-scheduler',
      title: 'Stop the scheduler for 5 seconds',
      points: 1,
      kind: 'do',
      // For each reason code of the grader: from a first idea to the solution.
      hints: {
        'still-running': [
          'The kubelet runs whatever has a manifest in /etc/kubernetes/manifests.',
          'On cp-1: mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/',
        ],
        '*': ['ssh cp-1 crictl ps'],
      },
    },
    {
      id: 'phase',
      title: 'In which phase is a Pod that is created meanwhile?',
      points: 1,
      kind: 'question',
      sameInEveryRun: true,
      choices: ['Pending', 'Running', 'Failed'],
      hints: {
        'wrong-answer': ['A kubelet starts only the Pods that are assigned to its node.'],
        '*': ['kubectl run web --image=halab.dev/web && kubectl get pod web'],
      },
    },
  ],
})
`

const grader = ({ id, inCheckout }: NewLab) => `\
/** Decides about each task of the lab from what was recorded. Checks run every second. */
import {
  type GraderContext,
  type Verdict,
  answerIs,
  choice,
  componentDown,
  defineGrader,
  fail,
  holdsFor,
  judge,
  pass,
} from '${inCheckout ? '../src/grading/index.ts' : 'halab'}'

export const grader = defineGrader({
  lab: '${id}',
  tasks: {
    'stop-scheduler': schedulerStopped,
    phase: (context) => answerIs(context, 'phase', choice('Pending')),
  },
})

function schedulerStopped({ history, now }: GraderContext): Verdict {
  const down = componentDown(history, 'cp-1', 'kube-scheduler')
  const sinceReady = { from: history.readyMs ?? 0, to: now() }
  // If a gap in the evidence may hide the answer, the task neither passes nor fails.
  return judge(holdsFor(down.holding, 5000, sinceReady, down.gaps), {
    yes: (window) => pass('The scheduler did not run for 5 s.', down.evidence(window)),
    no: () => fail('still-running', 'The scheduler has not been down for 5 s yet. Stop it.'),
  })
}
`

const SOLUTION = `\
# Solves every task. It runs on the workstation, as the learner.
ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
lab answer phase Pending
until lab check stop-scheduler >/dev/null; do sleep 1; done
`

const KUBELET_STOPPED = `\
# task: stop-scheduler
# Containers continue without their kubelet. The name of this file begins with the code that the verdict must have.
ssh cp-1 systemctl stop kubelet
`

const OTHER_MANIFEST = `\
# task: stop-scheduler
# Stops the controller manager instead of the scheduler.
ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/
`

const WRONG_ANSWER = `\
# task: phase
# A wrong answer exits with 1, but a wrong attempt must exit with 0.
lab answer phase Running || true
`

export const FENCE = '```'
export const TASK_IMPORT = "import Task from '../../src/site/components/Task.astro'\n\n"

const lesson = ({ id, inCheckout }: NewLab) => `\
---
title: '${titleOf(id)}'
description: What happens to a new Pod while no scheduler runs.
lab: '${id}'
minutes: 5
---

${inCheckout ? TASK_IMPORT : ''}A Pod needs a node before a kubelet starts it, and the scheduler chooses that node.

<Task id="stop-scheduler" title="Stop the scheduler for 5 seconds">

The scheduler is a static Pod: the kubelet of cp-1 runs it as long as its manifest is there.

</Task>

${FENCE}bash run="cp-1"
mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
${FENCE}

Repeat this command until it prints \`stopped\`:

${FENCE}bash run="cp-1" until="^stopped"
crictl ps | grep kube-scheduler || echo stopped
${FENCE}

Now create a Pod:

${FENCE}bash run expect="Pending"
kubectl run web --image=halab.dev/web
kubectl get pod web
${FENCE}

<Task id="phase" title="In which phase is a Pod that is created meanwhile?">

The column \`STATUS\` shows it.

</Task>
`

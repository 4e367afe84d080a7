/** The files of a new incident. It is small and passes the gate, so that its author can change one thing at a time. */
import { type NewLab, FENCE, TASK_IMPORT } from './lab-template.ts'
import { titleOf } from './title.ts'

/** The content of each file, by its path in the course. */
export function incidentFiles(lab: NewLab): Readonly<Record<string, string>> {
  const folder = `labs/${lab.id}`
  return {
    [`${folder}/lab.ts`]: definition(lab),
    [`graders/${lab.id}.ts`]: grader(lab),
    [`${folder}/solution.sh`]: SOLUTION,
    [`${folder}/wrong/down-again--only-the-culprit.sh`]: ONLY_THE_CULPRIT,
    // halab's own course asks for three wrong attempts.
    ...(lab.inCheckout && {
      [`${folder}/wrong/by-hand--during-the-test.sh`]: BY_HAND,
      [`${folder}/wrong/wrong-answer--the-worker.sh`]: WRONG_ANSWER,
    }),
    [`content/${lab.module}/${lab.id}.mdx`]: lesson(lab),
  }
}

const definition = ({ id, module, inCheckout }: NewLab) => `\
/** An incident: a release that cannot start takes a page down, because its old Pod is stopped first. */
import { type SetupContext, defineIncident, shuffled } from '${inCheckout ? '../../src/grading/index.ts' : 'halab'}'

export const PAGES = ['catalog', 'cart']
/** The seed chooses it, so that learners cannot copy each other's answer. */
export const culpritOf = (seed: number): string => shuffled(seed, 'page', PAGES)[0]!

const urlOf = (page: string): string => \`http://cp-1:\${30080 + PAGES.indexOf(page)}/\`
const sh = (lab: SetupContext, script: string) => lab.exec('cp-1', ['bash', '-ec', script])
const release = (lab: SetupContext, page: string, tag: string) =>
  sh(lab, \`kubectl set image deployment/\${page} web=halab.dev/web:\${tag}\`)

export const lab = defineIncident({
  id: '${id}',
  title: '${titleOf(id)}',
  module: '${module}',
  minutes: 10,
  drawsFailure: true,
  topology: { controlPlanes: 1, workers: 1, etcd: 'stacked', balancers: 1 },
  addons: ['kube-proxy'],
  engines: ['namespaces'],
  notOn: { kind: 'It has not been tested there.' },

  // Impact: what users do, and what the pager says. Neither names the cause.
  probes: PAGES.map((name) => ({ name, url: urlOf(name), everyMs: 250 })),
  alert: { name: 'ShopErrorRate', summary: 'Requests to the shop fail.' },

  // Only the debriefing shows this.
  story: (seed) => ({
    trigger: \`A release of \${culpritOf(seed)} named an image that does not exist.\`,
    rootCause: 'The Deployment used the strategy Recreate, which stops the old Pod first.',
  }),

  // Root cause: a cluster that works, and has the weakness.
  async setup(lab) {
    for (const page of PAGES) {
      await sh(
        lab,
        \`kubectl create deployment \${page} --image=halab.dev/web:1
        kubectl patch deployment \${page} -p '{"spec":{"strategy":{"$retainKeys":["type"],"type":"Recreate"}}}'
        kubectl create service nodeport \${page} --tcp=80:8080 --node-port=\${new URL(urlOf(page)).port}
        curl -sf -m 1 --retry 40 --retry-delay 1 --retry-all-errors \${urlOf(page)}\`,
      )
    }
  },

  // Trigger: it strikes when the learner gets the lab.
  async trigger(lab) {
    await release(lab, culpritOf(lab.seed), 'broken')
  },

  // Action items: the same trigger with another culprit, while the learner is asleep.
  test: {
    brief: 'A page gets a release that cannot start, and both pages must keep answering.',
    async run(lab) {
      const page = lab.another(PAGES, culpritOf(lab.seed))
      lab.afterwards((director) => release(director, page, '1'))
      lab.strike(\`\${page} gets a release that cannot start\`, { page })
      await release(lab, page, 'broken')
      await lab.sleep(15_000)
    },
  },

  // The first task ends the outage, questions ask for its cause, and the last task is the test.
  tasks: [
    {
      id: 'serve',
      title: 'End the outage',
      points: 2,
      kind: 'do',
      hints: { '*': ['kubectl get pods', 'kubectl rollout undo deployment/NAME'] },
    },
    {
      id: 'cause',
      title: 'Where did the outage begin?',
      points: 1,
      kind: 'question',
      answerHelp: 'The name of a node or of a Deployment.',
      hints: { 'wrong-answer': ['kubectl get events'], '*': ['kubectl get pods'] },
    },
    {
      id: 'again',
      title: 'Make this outage impossible, and prove it with lab start',
      points: 3,
      kind: 'do',
      hints: {
        'down-again': ['Why did the old Pod stop? Look at .spec.strategy of every Deployment.'],
        '*': ['The next release may be just as broken. What should happen to the old Pod?'],
      },
    },
  ],
})
`

const grader = ({ id, inCheckout }: NewLab) => `\
/** Grades the incident by what its users experience. Checks run every second. */
import {
  appUp,
  defineIncidentGrader,
  downtime,
  fail,
  isAtMost,
  judge,
  judgeAnswer,
  needsMet,
  oneNamed,
  pass,
} from '${inCheckout ? '../src/grading/index.ts' : 'halab'}'
import { PAGES, culpritOf } from '../labs/${id}/lab.ts'

/** A busy computer can delay a few answers. */
const FORGIVEN_MS = 3_000

// List the innocent, too: an answer that names no suspect is not understood, and is no attempt.
const readSuspect = oneNamed(
  { catalog: ['catalog'], cart: ['cart'], node: ['cp-1', 'w-1'] },
  'Name a node or a Deployment.',
)

export const grader = defineIncidentGrader({
  lab: '${id}',
  sources: PAGES.map((page) => \`app/\${page}\`),
  tasks: {
    serve(context) {
      const needs = PAGES.map((page) => ({
        code: 'page-down',
        symptom: 'requests to the shop fail',
        fact: appUp(context.history, page),
      }))
      return needsMet(context, needs, 'Both pages answer.')
    },
    cause: (context) =>
      judgeAnswer(context, 'cause', readSuspect, ({ said }) =>
        said === culpritOf(context.seed)
          ? pass('That is right.')
          : fail('wrong-answer', 'The outage did not begin there.'),
      ),
  },
  // halab has already ruled out a test that was helped by hand, given up or broken off.
  test: {
    task: 'again',
    judge({ history }, { strikes, window }) {
      const page = String(strikes[0]?.values['page'])
      const { holding, gaps } = appUp(history, page)
      return judge(isAtMost(downtime(holding, window, gaps), FORGIVEN_MS, window), {
        yes: () => pass(\`\${page} got a broken release, and kept answering.\`),
        no: () => fail('down-again', \`\${page} got a broken release, and stopped answering.\`),
      })
    },
  },
})
`

const FIND_CULPRIT = `until page=$(kubectl get pods | grep -E 'ErrImagePull|BackOff' | cut -d- -f1); do sleep 1; done`
const END_OUTAGE = `${FIND_CULPRIT}
kubectl rollout undo "deployment/$page"
until lab check serve >/dev/null; do sleep 1; done`
const PROTECT = `kubectl patch deployment catalog cart -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'`
const AWAIT_TEST = 'while [[ $(lab check again) == *test-running* ]]; do sleep 2; done'

const SOLUTION = `\
# Solves every task. It runs on the workstation, as the learner.
${END_OUTAGE}
lab answer cause "$page"

${PROTECT}
lab start
${AWAIT_TEST}
`

const ONLY_THE_CULPRIT = `\
# task: again
# Protects only the page that has failed. The name of this file begins with the code that the verdict must have.
${END_OUTAGE}
${PROTECT.replace('catalog cart', '"$page"')}
lab start
${AWAIT_TEST}
`

const BY_HAND = `\
# task: again
${END_OUTAGE}
lab start
# by hand:
${PROTECT}
`

const WRONG_ANSWER = `\
# task: cause
# A wrong answer exits with 1, but a wrong attempt must exit with 0.
lab answer cause w-1 || true
`

const lesson = ({ id, inCheckout }: NewLab) => `\
---
title: '${titleOf(id)}'
description: Customers get errors. You are on call.
lab: '${id}'
minutes: 10
---

${inCheckout ? TASK_IMPORT : ''}Customer support reports that a part of the shop is down. This is what customers see:

${FENCE}bash run until="no answer"
for port in 30080 30081; do curl -s -m 2 http://cp-1:$port/ || echo "$port: no answer"; done
${FENCE}

<Task id="serve" title="End the outage">

Both pages must answer for 5 s. Any fix that achieves this counts.

</Task>

{/* run : set -o pipefail; ${FIND_CULPRIT}; kubectl rollout undo deployment/$page */}

{/* run until="✓" : lab check serve */}

<Task id="cause" title="Where did the outage begin?">

Name the root cause, not a symptom.

</Task>

{/* run : lab answer cause $page */}

<Task id="again" title="Make this outage impossible, and prove it with lab start">

The test repeats the trigger while you are asleep, so only what you have installed before it counts.

</Task>

{/* run : ${PROTECT} */}

${FENCE}bash paste until="The test has begun"
lab start
${FENCE}

{/* run until="✓" timeout=90 : lab check again */}
`

import type { TaskSpec } from '../../src/grading/index.ts'

export const SHOP_ANSWERS = {
  nowhere: 'Nowhere: they fail',
  activator: 'To the unready activator',
  direct: 'Straight to the Pod of the shop',
} as const

const K = 'kubectl -n knative-serving'
const ASK = 'curl http://cp-1/report'
const POWER_OFF = `Find the autoscaler’s worker with ${K} get pods -o wide, and run lab power-off NODE.`
const FIND_LEADER = `The holder starts with the name of the leader’s Pod: ${K} get lease autoscaler-bucket-00-of-01`
const ONCE_MORE = `Run lab power-on NODE, and wait until both autoscalers are Ready. Power off the leader’s worker, and run ${ASK}`

export const tasks: readonly TaskSpec[] = [
  {
    id: 'report-refused',
    title:
      'Take the autoscaler down, wait until the activator is unready, then send a request to report',
    points: 2,
    kind: 'do',
    hints: {
      'activator-unharmed': [
        'The activator must become unready by itself. If you have stopped it, bring the autoscaler back and wait until both are Ready.',
        'Its readiness probe has to fail five times, 5 s apart. A deleted autoscaler is replaced sooner than that.',
        `${POWER_OFF} Leave the worker off for a minute.`,
      ],
      'no-request': [`Run ${ASK} while the activator is not Ready.`],
      '*': [POWER_OFF, `When ${K} get pods shows 0/1 for the activator, run ${ASK}`],
    },
  },
  {
    id: 'shop-meanwhile',
    title: 'Where do shop requests go while no activator is Ready?',
    points: 1,
    kind: 'question',
    choices: Object.values(SHOP_ANSWERS),
    sameInEveryRun: true,
    hints: {
      'not-seen-yet': [
        'You answered before the activator became unready.',
        `${POWER_OFF} Answer again when the activator is not Ready.`,
      ],
      '*': [
        'The gateway sends these requests to the Kubernetes Service shop-00001.',
        'Compare the address in kubectl get endpointslices with those in kubectl get pods -A -o wide',
      ],
    },
  },
  {
    id: 'standby',
    title: "Power off the autoscaler leader's worker and still get a response from report",
    points: 3,
    kind: 'do',
    hints: {
      'no-standby': [
        'No other autoscaler was Ready when the worker was lost.',
        'The autoscaler has no HorizontalPodAutoscaler, so you can scale its Deployment. Do that while both workers are Ready.',
        `${K} scale deployment autoscaler --replicas=2. ${ONCE_MORE}`,
      ],
      'not-the-leader': [
        'That worker was not running the autoscaler leader.',
        FIND_LEADER,
        ONCE_MORE,
      ],
      'came-back': ['The worker was back before the standby had served a request.', ONCE_MORE],
      'not-served-yet': [
        'The standby has to start a report Pod for your request.',
        `Wait until report has no running Pod, then run ${ASK}, and wait for the response.`,
      ],
      '*': [
        `Run two autoscalers: ${K} scale deployment autoscaler --replicas=2`,
        FIND_LEADER,
        `Run lab power-off NODE for that Pod’s worker, then ${ASK}`,
      ],
    },
  },
]

import type { TaskSpec } from '../../src/grading/index.ts'

const K = 'kubectl -n knative-serving'
const ASK = 'curl http://cp-1/report'
const ASK_AND_KILL = `When report has no Pod: ${ASK} & sleep 4; lab kill pod/knative-serving/POD, with the name of the activator’s Pod.`
const TWO_ACTIVATORS = `${K} patch hpa activator -p '{"spec":{"minReplicas":2}}'`
const BUDGET = `${K} patch pdb activator-pdb --type merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'`
const DRAIN = 'kubectl drain NODE --ignore-daemonsets'

export const tasks: readonly TaskSpec[] = [
  {
    id: 'from-zero',
    title: 'Get a response from report while it has no Pod, then let it scale back to zero',
    points: 1,
    kind: 'do',
    hints: {
      'still-running': [
        'A report Pod is still running. Each request keeps it alive a little longer.',
        'Stop sending requests to report, and watch: kubectl get pods -w',
        'If you have changed Knative’s settings, lab reset restores them.',
      ],
      replaced: [
        'Deleting a Pod does not scale report down. Its ReplicaSet starts another one.',
        'Knative scales to zero about 12 s after the last request. Send none, and watch: kubectl get pods -w',
      ],
      'not-from-zero': [
        'The request ended before a new Pod could serve it, or a Pod was already running.',
        'A report Pod takes more than 10 s to start, so the client must wait that long.',
        `Wait until kubectl get pods shows no running report Pod, then run ${ASK}`,
      ],
      '*': [`Run ${ASK}, and then send no request for 20 s.`],
    },
  },
  {
    id: 'held-lost',
    title: 'Kill the activator while it holds your request',
    points: 2,
    kind: 'do',
    hints: {
      'request-survived': [
        'The request outlived the activator you stopped.',
        'After SIGTERM, an activator finishes its requests. If there are several activators, another one may have held the request.',
        ASK_AND_KILL,
      ],
      '*': [
        'An activator holds a request only while report has no ready Pod. You have about 10 s.',
        `Look up the activator’s name first: ${K} get pods -l app=activator`,
        ASK_AND_KILL,
      ],
    },
  },
  {
    id: 'drained',
    title: "Drain an activator's worker without a failed request to the shop",
    points: 3,
    kind: 'do',
    hints: {
      'still-there': [
        `A Pod has not left the worker. Read the output of kubectl drain, and check the budget: ${K} get pdb`,
        'The budget requires 80% of the activators, rounded up. Run two activators, and change the budget to allow one disruption.',
        `${TWO_ACTIVATORS}; ${BUDGET}`,
      ],
      'no-activator': [
        'The only activator was evicted, and its replacement needed time to start.',
        'Uncordon the worker, and wait until each worker has a Ready activator.',
        `kubectl uncordon NODE; ${TWO_ACTIVATORS}; then drain again.`,
      ],
      'deleted-not-evicted': [
        'kubectl delete and --disable-eviction bypass the budget. Change the budget so that it allows an eviction.',
        `kubectl uncordon NODE; ${TWO_ACTIVATORS}; ${BUDGET}`,
        `When each worker has a Ready activator: ${DRAIN}`,
      ],
      'requests-failed': [
        'Shop requests failed or took longer than 15 s. The timeline shows when.',
        'The shop’s Pod needs another worker that is not cordoned, and an activator needs its full grace period.',
        `Run kubectl uncordon w-1 w-2, wait until each worker has a Ready activator, then run ${DRAIN}`,
      ],
      draining: ['An activator keeps serving for 45 s after SIGTERM. Wait.'],
      '*': [
        `Which worker runs the activator? ${K} get pods -o wide`,
        `${TWO_ACTIVATORS}; ${BUDGET}`,
        `When both activators are Ready: ${DRAIN}`,
      ],
    },
  },
]

/** The tasks of the incident. Only their hints name the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const OUTAGE_LASTS = ['End the outage first. See the hints for the first task.']
const DIAGNOSIS = [
  'Follow a request from end to end. Does curl -k https://lb:6443/readyz also hang? Does ssh cp-1 etcdctl endpoint health --cluster? What does kubectl get nodes -v=6 --request-timeout=8s show?',
  'Status 429 comes from API Priority and Fairness, which never throttles the system:masters group. kubeadm leaves a kubeconfig for that group on the first node: ssh cp-1, then export KUBECONFIG=/etc/kubernetes/super-admin.conf',
  'With that kubeconfig, kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels shows where requests wait. Whose requests are they? kubectl get --raw "/debug/api_priority_and_fairness/dump_requests?includeRequestDetails=1"',
]
const ROLL_BACK =
  'kubectl -n NAMESPACE rollout history daemonset shows an earlier version of that agent. Roll back to it: kubectl -n NAMESPACE rollout undo daemonset/NAME'
const OWN_LEVEL = [
  'Create a PriorityLevelConfiguration of type Limited for the agents, with nominalConcurrencyShares: 10 and borrowingLimitPercent: 0. kubectl get prioritylevelconfiguration workload-low -o yaml is an example.',
  'Copy a vendor’s FlowSchema from ~/manifests under another name, and list all three agents’ ServiceAccounts in it. Give it your level and matchingPrecedence: 950, because the lowest number wins. Then run lab start.',
]

export const tasks: readonly TaskSpec[] = [
  {
    id: 'serve',
    title: 'End the outage: your commands work again',
    points: 3,
    kind: 'do',
    hints: { 'writes-slow': [...DIAGNOSIS, ROLL_BACK], '*': [...DIAGNOSIS, ROLL_BACK] },
  },
  {
    id: 'cause',
    title: 'Where did the outage come from?',
    points: 1,
    kind: 'question',
    answerHelp: 'The name of one host, component or object.',
    hints: {
      '*': [
        ...DIAGNOSIS,
        'Answer with the name of the DaemonSet whose ServiceAccount sent these requests. After the outage, the apiserver_flowcontrol_rejected_requests_total metric still names its FlowSchema.',
      ],
    },
  },
  {
    id: 'no-shortcut',
    title: 'Restore everything that was running before',
    points: 1,
    kind: 'do',
    hints: {
      'outage-lasts': OUTAGE_LASTS,
      'agent-idle': [
        'Each agent needs a running Pod on each worker, its ServiceAccount, and permission to list all Pods.',
        'The files in ~/manifests contain the versions that caused the outage. Restore the agent without causing it again.',
        ...OWN_LEVEL,
        'Then restore what you deleted: kubectl apply -f ~/manifests/NAME.yaml',
      ],
      'no-limit': ['Roll back the faulty release, or limit it.', ROLL_BACK, ...OWN_LEVEL],
      'others-wait': [
        'Every client that shares a priority level with the agent still has to wait. After you change a FlowSchema, the old requests need about 40 s to drain.',
        ROLL_BACK,
        ...OWN_LEVEL,
      ],
      '*': ['The task passes once writes have been fast for 10 s with everything running.'],
    },
  },
  {
    id: 'again',
    title: 'Make this outage impossible, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'outage-lasts': OUTAGE_LASTS,
      'locked-out': [
        'A release overwrites the vendor’s objects, the next one may come from another vendor, and a larger cluster fills any number of seats. What can you add that keeps every agent away from your seats?',
        ...OWN_LEVEL,
      ],
      'others-wait': [
        'Every client that shares a priority level with the agent has to wait. kubectl get flowschemas lists the levels.',
        ...OWN_LEVEL,
      ],
      'no-limit': [
        'These requests are slow but cheap. Expensive ones would exhaust the API servers’ CPU and memory unless Priority and Fairness limited them.',
        ...OWN_LEVEL,
      ],
      'agent-kept-out': [
        'The next faulty release will have a different version number. Let the agent run, but limit its seats.',
        ...OWN_LEVEL,
      ],
      'test-running': ['Try kubectl get nodes while the test runs.'],
      '*': [
        'An agent will misbehave again. Why could this one take the seats that you needed? kubectl get flowschemas',
        ...OWN_LEVEL,
      ],
    },
  },
]

/** The tasks of the incident. Only their later hints name the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const OUTAGE_LASTS = ['End the outage first. The hints of the first task help with that.']
const START =
  'Follow a request to its Pod: kubectl -n shop get endpointslices,pods -o wide, and kubectl get nodes'
const IS_IT_ALIVE =
  'NotReady means only that the control plane hears nothing from the node. Ask somewhere else: ssh NODE crictl ps, and curl -s http://w-3:8090/entries | tail'
const BRING_BACK =
  'lab plug NODE repairs its network, and lab power-on NODE starts it. If you have deleted the Node, restart the machine, so that its kubelet registers again.'
const REPLACE =
  'A StatefulSet waits until its old Pod has certainly ended, and a Deployment does not wait. Or let a program power the lost worker off, and then remove its Pod. In a service, lab needs Environment=HALAB_LAB_SOCKET=/run/halab/lab.sock.'
const TOKEN =
  'curl http://w-3:8090/ describes tokens. In ~/manifests/payments.yaml, get one before the loop with token=$(ask tokens), and send token=$token with both requests.'

export const tasks: readonly TaskSpec[] = [
  {
    id: 'serve',
    title: 'End the outage',
    points: 2,
    kind: 'do',
    hints: {
      'no-answer': [
        START,
        'A StatefulSet replaces a Pod only when the old one is gone, and only its kubelet can confirm that. Before you overrule it, find out whether the old Pod still runs.',
        IS_IT_ALIVE,
        'Make sure that the machine is off: lab power-off NODE. Only then run kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, and wait up to 20 s.',
      ],
      '*': [
        'kubectl -n shop logs -l app=payments -c booker shows what the ledger answers.',
        'The ledger is a service of its machine: ssh w-3 systemctl status ledger',
      ],
    },
  },
  {
    id: 'cause',
    title: 'What failed first?',
    points: 1,
    kind: 'question',
    answerHelp: 'What failed, and where, as in "disk of cp-1" or "certificate of the shop".',
    hints: {
      '*': [
        START,
        IS_IT_ALIVE,
        'Did the old Pod book orders during the outage? Then answer "NODE network", and otherwise "NODE power".',
      ],
    },
  },
  {
    id: 'no-harm',
    title: 'End the outage without new damage',
    points: 2,
    kind: 'do',
    hints: {
      'outage-lasts': OUTAGE_LASTS,
      'booked-twice': [
        'Which two writers booked the same orders? curl -s http://w-3:8090/entries | grep -B 1 TWICE',
        'Deleting a Pod by force, deleting its Node and the taint out-of-service change only the API. None of them stops a process on a machine that is cut off.',
        'lab power-off NODE stops the old writer. After a reset, do that first.',
      ],
      '*': ['A machine that the cluster cannot see may still write.', BRING_BACK],
    },
  },
  {
    id: 'tidy',
    title: 'Leave the cluster in good order',
    points: 1,
    kind: 'do',
    hints: {
      'outage-lasts': OUTAGE_LASTS,
      'node-closed': [
        'Could the Pod move back if the other worker failed now? kubectl describe node NODE',
        'kubectl uncordon NODE, and kubectl taint node NODE node.kubernetes.io/out-of-service-',
      ],
      '*': ['kubectl get nodes', BRING_BACK],
    },
  },
  {
    id: 'again',
    title: 'Make this outage impossible, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'outage-lasts': OUTAGE_LASTS,
      'two-writers': [
        'The cluster cannot stop a Pod on a worker that it cannot reach. What else could stop that Pod, or refuse its work?',
        TOKEN,
      ],
      'no-recovery': ['What did you have to do by hand in the incident?', REPLACE, TOKEN],
      'test-running': ['Watch the ledger: curl -s http://w-3:8090/entries | tail'],
      '*': [
        'You need two things: a new Pod must start without you, and the old Pod must do no harm if it still runs.',
        REPLACE,
        `${TOKEN} Change the kind to Deployment, apply the file, delete the StatefulSet, and run lab start.`,
      ],
    },
  },
]

/** The tasks of the incident. Only their later hints name the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const OUTAGE_LASTS = ['End the outage first. See the hints for the first task.']
const START =
  'Follow a request to its Pod: kubectl -n shop get endpointslices,pods -o wide, and kubectl get nodes'
const IS_IT_ALIVE =
  'NotReady only means that the control plane gets no heartbeats from the node. Check it another way: ssh NODE crictl ps, and curl -s http://w-3:8090/entries | tail'
const BRING_BACK =
  'lab plug NODE restores its network, and lab power-on NODE starts it. If you deleted the Node, reboot the host so that its kubelet registers again.'
const REPLACE =
  'A StatefulSet waits until its old Pod has definitely stopped, but a Deployment does not. Alternatively, have a script power off the lost worker and then delete its Pod. In a systemd service, lab needs Environment=HALAB_LAB_SOCKET=/run/halab/lab.sock.'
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
        'A StatefulSet replaces a Pod only when the old one is gone, and only its kubelet can confirm that. Before you override this, find out whether the old Pod is still running.',
        IS_IT_ALIVE,
        'Make sure the machine is off: lab power-off NODE. Only then run kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, and wait up to 20 s.',
      ],
      '*': [
        'kubectl -n shop logs -l app=payments -c booker shows the ledger’s responses.',
        'The ledger runs as a systemd service: ssh w-3 systemctl status ledger',
      ],
    },
  },
  {
    id: 'cause',
    title: 'What failed first?',
    points: 1,
    kind: 'question',
    answerHelp: 'What failed and where, such as "cp-1 disk" or "shop certificate".',
    hints: {
      '*': [
        START,
        IS_IT_ALIVE,
        'Did the old Pod book orders during the outage? If so, answer "NODE network". If not, answer "NODE power".',
      ],
    },
  },
  {
    id: 'no-harm',
    title: 'End the outage without causing new damage',
    points: 2,
    kind: 'do',
    hints: {
      'outage-lasts': OUTAGE_LASTS,
      'booked-twice': [
        'Which two writers booked the same orders? curl -s http://w-3:8090/entries | grep -B 1 TWICE',
        'Force-deleting a Pod, deleting its Node and adding the out-of-service taint only change API objects. None of them stops a process on a partitioned node.',
        'lab power-off NODE stops the old writer. After a reset, do that first.',
      ],
      '*': ['A node that the cluster cannot see may still be writing.', BRING_BACK],
    },
  },
  {
    id: 'tidy',
    title: 'Leave the cluster healthy',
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
        'The cluster cannot stop a Pod on an unreachable worker. What else could stop that Pod or reject its writes?',
        TOKEN,
      ],
      'no-recovery': ['What did you have to do by hand in the incident?', REPLACE, TOKEN],
      'test-running': ['Watch the ledger: curl -s http://w-3:8090/entries | tail'],
      '*': [
        'You need two things: a new Pod must start automatically, and the old Pod must not do any damage if it is still running.',
        REPLACE,
        `${TOKEN} Change the kind to Deployment, apply the file, delete the StatefulSet, and run lab start.`,
      ],
    },
  },
]

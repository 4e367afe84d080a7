import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { NOTE_KEY, drawNote } from './note.ts'

const STATUS = 'ssh cp-1 etcdctl endpoint status --cluster -w table'
const STOP = 'ssh NODE mv /etc/kubernetes/manifests/etcd.yaml /root/'

export const lab = defineLab({
  id: 'etcd-quorum',
  title: 'Quorum',
  module: 'etcd',
  minutes: 20,
  topology: { controlPlanes: 3, workers: 0, etcd: 'stacked', balancers: 1 },
  setup: leaveNote,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'leader',
      title: 'Which member leads etcd?',
      points: 1,
      kind: 'question',
      choices: ['cp-1', 'cp-2', 'cp-3'],
      hints: {
        unanswered: [
          'Every member knows which one leads. Ask them with etcdctl on a control-plane node.',
          `Run ${STATUS} and look at the column IS LEADER.`,
          'The address of the leader shows its node: 172.30.0.11 is cp-1, 172.30.0.12 is cp-2 and 172.30.0.13 is cp-3. Then run lab answer leader NODE',
        ],
        'not-the-leader': [
          'When you answered, that member was not the leader.',
          `Run ${STATUS} and look for the row with IS LEADER true.`,
        ],
        '*': ['Answer with a node: cp-1, cp-2 or cp-3.'],
      },
    },
    {
      id: 'term',
      title: 'What is the current Raft term of etcd?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Each election begins a new term, and the terms are numbered.',
          `Run ${STATUS} and look at the column RAFT TERM.`,
          'lab answer term NUMBER',
        ],
        'not-the-term': [
          'Your answer may be the Raft index. That index grows with every write, but the term grows only with an election.',
        ],
        '*': ['Answer with a whole number.'],
      },
    },
    {
      id: 'lose-one',
      title: 'Lose one member, and try to create a ConfigMap named one-lost',
      points: 1,
      kind: 'do',
      hints: {
        'none-lost': [
          'All three members answer. A member is lost when its process is not running, or cannot reach the other members.',
          'The kubelet runs etcd as long as etcd.yaml is in /etc/kubernetes/manifests.',
          STOP,
        ],
        'configmap-missing': [
          'One member is lost. Can you still write?',
          'kubectl create configmap one-lost --from-literal=members=2',
        ],
        'written-before': [
          'The ConfigMap was created before the member was lost, so it proves nothing.',
          'Run kubectl delete configmap one-lost, and create the ConfigMap again while one member is lost.',
        ],
        'quorum-lost': [
          'For this task, only one member may be lost. Losing two is the next task. Bring members back until only one is lost.',
          'ssh NODE mv /root/etcd.yaml /etc/kubernetes/manifests/',
        ],
        '*': ['kubectl create configmap one-lost --from-literal=members=2'],
      },
    },
    {
      id: 'lose-two',
      title: 'Lose two of the three members at the same time, for ten seconds',
      points: 1,
      kind: 'do',
      hints: {
        'quorum-kept': [
          'Two of three members are a majority, so etcd continues to work.',
          `Stop a second member, too: ${STOP}`,
        ],
        'all-lost': [
          'All three members are lost. Keep one, and see what it can do alone.',
          'ssh NODE mv /root/etcd.yaml /etc/kubernetes/manifests/',
        ],
        'not-long-enough': [
          'Wait for ten seconds: a shorter outage could be an ordinary election.',
        ],
        '*': [STOP],
      },
    },
    {
      id: 'what-answered',
      title:
        'Try to read the note under /course/quorum while two members are lost. What does it say?',
      points: 2,
      kind: 'question',
      hints: {
        unanswered: [
          'The remaining member has all the data, but it cannot know whether its data is the newest.',
          'By default, etcdctl get uses a linearizable read, which needs a majority. The option --consistency chooses another kind of read.',
          'Run ssh NODE etcdctl get --consistency=s --print-value-only /course/quorum with the node of the remaining member.',
        ],
        'asked-with-a-majority': [
          'The note is right, but etcd had a majority when you answered. Which kind of read works without a majority?',
          'Lose two members, read the note on the node of the remaining one, and answer while the two are still lost.',
        ],
        'not-the-note': ['ssh NODE etcdctl get --consistency=s --print-value-only /course/quorum'],
        '*': ['ssh NODE etcdctl get --consistency=s --print-value-only /course/quorum'],
      },
    },
    {
      id: 'bring-one-back',
      title: 'Bring one member back, and watch the writes',
      points: 1,
      kind: 'do',
      hints: {
        'not-lost-yet': [
          'First lose two members at the same time for ten seconds. An earlier task asks for that.',
        ],
        'still-lost': [
          'One member alone cannot elect a leader. Two members are a majority.',
          'ssh NODE mv /root/etcd.yaml /etc/kubernetes/manifests/',
        ],
        'writes-not-back': [
          'etcd has a majority again. The API servers need some seconds to notice that.',
          'Wait, and watch the map.',
        ],
        '*': ['ssh NODE mv /root/etcd.yaml /etc/kubernetes/manifests/'],
      },
    },
  ],
})

async function leaveNote(setup: SetupContext): Promise<void> {
  const note = drawNote((salt, n) => setup.draw(salt, n))
  await setup.exec('cp-1', ['etcdctl', 'put', NOTE_KEY, note])
}

import { defineLab } from '../../src/grading/index.ts'

const HOLDER = 'kubectl -n kube-system get lease kube-controller-manager names the holder.'
const STOP = 'ssh NODE mv /etc/kubernetes/manifests/etcd.yaml /root/'
const BACK = 'ssh NODE mv /root/etcd.yaml /etc/kubernetes/manifests/'

export const lab = defineLab({
  id: 'stacked-member-loss',
  title: 'Stacked etcd',
  module: 'etcd',
  minutes: 15,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
  setup: async () => {},
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'stop-member',
      title: 'Stop etcd on the node of the leading controller manager, and nothing else',
      points: 2,
      kind: 'do',
      hints: {
        'member-runs': [
          'Find out where the leading controller manager is running, then stop the etcd member of that node.',
          `${HOLDER} The kubelet runs etcd as long as its manifest is in /etc/kubernetes/manifests.`,
          `Run ${STOP}, where NODE is the node that the lease names.`,
        ],
        'member-came-back': [
          'You stopped the process, but the kubelet restarted it. etcd has to stay stopped.',
          'The kubelet stops a static Pod when you move its manifest away.',
          `Run ${STOP}, where NODE is the node that the lease names.`,
        ],
        'no-leader-there': [
          'You stopped etcd on one node, but another node holds the lease of the controller manager.',
          `Start etcd there again with ${BACK}. Then find the right node: ${HOLDER}`,
          `Run ${STOP}, where NODE is the node that the lease names.`,
        ],
        'machine-lost': [
          'You stopped everything on the machine. In this task, only etcd must stop.',
          'Run lab power-on NODE, wait until everything on the node is running again, then stop only etcd.',
          `Run ${STOP}, where NODE is the node that the lease names.`,
        ],
        'not-out-yet': [
          'The member has stopped. Watch the API server of that node on the map, and the balancer.',
          'Wait some seconds.',
        ],
        'more-stopped': [
          'The experiment shows what the loss of one member does to an API server that keeps running. lab reset starts everything again.',
        ],
        '*': [STOP],
      },
    },
    {
      id: 'what-fails',
      title: 'Ask the API server beside the stopped member for /readyz. Which check fails, if any?',
      points: 1,
      kind: 'question',
      sameInEveryRun: true,
      hints: {
        unanswered: [
          'The API server on that node is still running and answers. Send a request to it, not to the balancer.',
          'curl -k https://NODE:6443/readyz?verbose shows all checks. Those that fail have the mark [-].',
          'lab answer what-fails NAME, with the name after [-].',
        ],
        'not-that-check': [
          'Look for the mark [-] in the output of curl -k https://NODE:6443/readyz?verbose',
        ],
        '*': ['curl -k https://NODE:6443/readyz?verbose'],
      },
    },
    {
      id: 'lease-moves',
      title: 'Leave etcd stopped, and watch the lease of the controller manager',
      points: 1,
      kind: 'do',
      hints: {
        'stop-first': [
          'First stop etcd on the node of the leading controller manager, as the first task asks.',
        ],
        'still-trying': [
          'The controller manager uses only the API server of its own node. For how long does it try to renew its lease?',
          'The renew deadline of the controller manager is 10 s. Wait.',
        ],
        'no-takeover-yet': [
          'The old leader has given up. The other controller managers wait until they have seen no renewal for 15 s.',
          'Wait, and watch: kubectl -n kube-system get lease kube-controller-manager -w',
        ],
        'back-too-early': [
          'etcd was running again before the lease had moved.',
          `Stop etcd once more, and leave it stopped for half a minute: ${STOP}`,
        ],
        'ended-by-hand': [
          'You stopped the controller manager yourself. It must give up by itself, because it cannot renew its lease.',
          `Stop etcd once more, on the node of the current leader: ${STOP}`,
        ],
        '*': ['Wait: the lease moves 13 to 22 s after the member has stopped.'],
      },
    },
    {
      id: 'until-moved',
      title: 'How many seconds passed from the member’s exit until the lease changed?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Both moments are in the evidence: when etcd exited, and when another instance acquired the lease.',
          'lab evidence --kind process | grep component=etcd; lab evidence --kind lease | grep controller-manager',
          'Subtract the time of the exit from the time of the lease line, and answer: lab answer until-moved NUMBER',
        ],
        'not-measured-yet': ['The lease has not moved yet. Do the previous task first.'],
        'not-the-difference': [
          'Count from the exit of etcd, not from the exit of the controller manager.',
          'Take the time of the lease line that names the new holder, and subtract the time at which etcd exited.',
        ],
        '*': ['Answer with a number of seconds, such as 4.2.'],
      },
    },
    {
      id: 'bring-back',
      title: 'Start the member again, and check that all three API servers are in rotation',
      points: 1,
      kind: 'do',
      hints: {
        'stop-first': [
          'First stop etcd on the node of the leading controller manager, as the first task asks.',
        ],
        'still-stopped': ['The manifest of etcd is still where you moved it. Move it back.', BACK],
        'not-back-yet': [
          'First the member must catch up, then its API server must connect to it again.',
          'Does etcd keep running? Look at its log: ssh NODE tail /var/log/pods/kube-system_etcd-*/etcd/*.log',
          'If you deleted the data of the member, it cannot join the cluster again as the same member. Run lab reset.',
        ],
        'others-out': [
          'The map shows which API servers are running and ready. Start what you have stopped on those nodes.',
        ],
        '*': [BACK],
      },
    },
  ],
})

import { defineLab } from '../../src/grading/index.ts'

const HOLDER = 'kubectl -n kube-system get lease kube-controller-manager names the holder.'
const CUT = 'Run lab unplug NODE, where NODE is the node that the lease names now.'
const FREEZE =
  'Run lab freeze NODE/kube-scheduler, wait until the lease names another node, then run lab thaw NODE/kube-scheduler'

export const lab = defineLab({
  id: 'partitioned-leader',
  title: 'When the leader is cut off',
  module: 'leader-election',
  minutes: 25,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
  setup: async () => {},
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'cut-off',
      title:
        'Unplug the node of the leading controller manager, and wait until another process leads',
      points: 2,
      kind: 'do',
      hints: {
        'leader-not-cut': [
          'First find out which of the three controller managers is the leader.',
          HOLDER,
          CUT,
        ],
        'standby-cut': [
          'The controller manager on the node that you unplugged is only a standby.',
          HOLDER,
          CUT,
        ],
        'plugged-too-early': [
          'You plugged the node in before its leader had given up, or before another controller manager had taken its place.',
          'The leader gives up 10 to 12 s after the cut. Another one takes over 13 to 22 s after the cut.',
          `${CUT} Leave it unplugged until the lease names another node.`,
        ],
        'leader-killed': [
          'You stopped the controller manager yourself. In this task, the leader must give up by itself, because it cannot reach other nodes.',
          'Unplug the node, and do not touch its processes.',
          CUT,
        ],
        'machine-lost': [
          'You powered the machine off. In this task, the machine must keep running, but without a network.',
          'Run lab power-on NODE, wait until the node is Ready, then unplug the node of the current leader.',
          CUT,
        ],
        'not-isolated': [
          'The leader still renews its lease, so it can still reach an API server whose etcd has a majority.',
          'Cut the node off from all other nodes: run lab unplug without --from.',
          CUT,
        ],
        'still-leading': [
          'The leader tries again and again to renew its lease. It gives up when its renew deadline has passed.',
          'The leader gives up 10 to 12 s after the cut. Watch the map, or run lab evidence --kind process --follow',
          'Leave the node unplugged and wait.',
        ],
        'no-takeover-yet': [
          'The old leader has stopped. The other controller managers only see that its lease is no longer renewed.',
          'The other controller managers wait until they have seen no renewal for 15 s.',
          'Wait, and watch: kubectl -n kube-system get lease kube-controller-manager -w',
        ],
        'two-at-once': [
          'A leader that is only cut off gives up before another one takes over. Was the old leader also frozen, or was its machine very busy?',
          'Try again: plug the node in, wait until it is Ready, and unplug the node of the current leader.',
          CUT,
        ],
        '*': [CUT],
      },
    },
    {
      id: 'stopped-before',
      title: 'How many seconds apart were the takeover and the end of the old leader?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Both moments are in the evidence: when the old leader exited, and when the new one acquired the lease.',
          'lab evidence --kind process shows the exit, and lab evidence --kind lease the acquisition, each with its time in seconds.',
          'Subtract the time of the exit from the time of the acquisition, and answer: lab answer stopped-before NUMBER',
        ],
        'not-measured-yet': [
          'There is nothing to measure yet: cut the leader off first.',
          'Do the previous task, then read both moments from the evidence.',
        ],
        'not-the-difference': [
          'Take the first exit of the controller manager on the unplugged node. The kubelet restarts it, and the restarted process may exit, too.',
          'lab evidence --kind process | grep controller-manager; lab evidence --kind lease | grep controller-manager',
          'Take the time of the lease line that names the new holder, and subtract the time of the first exit after the cut.',
        ],
        '*': ['Answer with a number of seconds, such as 4.2.'],
      },
    },
    {
      id: 'plug-again',
      title: 'Plug the node in again, and see all its components recover',
      points: 1,
      kind: 'do',
      hints: {
        'cut-first': [
          'First unplug the node of the leading controller manager, as the first task asks.',
        ],
        'still-cut-off': ['The node is still unplugged.', 'lab plug NODE'],
        'not-back-yet': [
          'First the etcd member on the node catches up, then its API server becomes ready, and then its controller manager runs as a standby.',
          'After several crashes the kubelet waits before it starts a container again: 10 s, then 20 s.',
          'Wait, and watch the map.',
        ],
        '*': ['lab plug NODE'],
      },
    },
    {
      id: 'frozen-leader',
      title: 'Freeze the leading scheduler until another process leads, then thaw it',
      points: 2,
      kind: 'do',
      hints: {
        'leader-not-frozen': [
          'This task is about the scheduler. Find out on which node the leading scheduler is running: kubectl -n kube-system get lease kube-scheduler',
          'lab freeze NODE/kube-scheduler suspends the process (SIGSTOP), and is recorded as a fault.',
          FREEZE,
        ],
        'standby-frozen': [
          'The scheduler that you froze does not hold the lease.',
          'Thaw that scheduler, then find out which one holds the lease: kubectl -n kube-system get lease kube-scheduler',
          FREEZE,
        ],
        'not-lapsed-yet': [
          'The other schedulers do not know about the freeze. They wait until they have seen no renewal for 15 s.',
          'Watch: kubectl -n kube-system get lease kube-scheduler -w',
          'Wait 13 to 22 s, until the lease names another node.',
        ],
        'thawed-too-early': [
          'You thawed the scheduler while it still held the lease, so it renewed the lease and stayed the leader.',
          'Leave the leading scheduler frozen until the lease names another node. That takes 13 to 22 s.',
          FREEZE,
        ],
        'still-frozen': [
          'Another scheduler leads now, and the frozen one does not know that. Thaw it.',
          'Use lab thaw with the node on which you froze the scheduler.',
          'lab thaw NODE/kube-scheduler',
        ],
        'believes-still': [
          'Two schedulers now believe that they are the leader. Wait until the old one notices that it is not.',
          'The old scheduler gives up when its renew deadline has passed: at most 10 s after the thaw.',
        ],
        'ended-by-signal': [
          'You killed the frozen scheduler, so it never noticed that it had been replaced.',
          'Freeze the scheduler that leads now, and thaw it when another one leads.',
          FREEZE,
        ],
        'frozen-too-long': [
          'The kubelet probes its containers, and restarts one that does not answer for two minutes.',
          'Freeze the scheduler that leads now, and thaw it as soon as another one leads.',
          FREEZE,
        ],
        '*': [FREEZE],
      },
    },
    {
      id: 'two-leaders',
      title: 'How many seconds after the thaw did the old scheduler exit?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Measure from the thaw until the same scheduler exited. Both moments are in the evidence.',
          'lab evidence --kind fault shows the thaw, and lab evidence --kind process the exit, each with its time in seconds.',
          'Subtract the time of the thaw from the time of the exit, and answer: lab answer two-leaders NUMBER',
        ],
        'not-measured-yet': ['Do the previous task first.'],
        'not-the-difference': [
          'Count from the thaw, not from the freeze, until the thawed process exited.',
          'lab evidence --kind fault | tail -n 1; lab evidence --kind process | grep scheduler | tail -n 3',
          'Take the time of the exit, and subtract the time of the fault line with phase=end.',
        ],
        '*': ['Answer with a number of seconds, such as 4.2.'],
      },
    },
  ],
})

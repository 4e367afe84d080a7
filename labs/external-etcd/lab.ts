import { defineLab } from '../../src/grading/index.ts'

export const lab = defineLab({
  id: 'external-etcd',
  title: 'External etcd',
  module: 'etcd',
  minutes: 15,
  topology: { controlPlanes: 3, workers: 1, etcd: 'external', balancers: 1 },
  setup: async () => {},
  engines: ['namespaces'],
  notOn: { kind: 'kind can run etcd only on the nodes of the API servers' },
  tasks: [
    {
      id: 'server-survives',
      title: 'Power off one etcd node for 15 s, and watch the API servers',
      points: 1,
      kind: 'do',
      hints: {
        'no-member-lost': [
          'With stacked etcd, an API server fails together with the member on its node. Here, etcd has nodes of its own.',
          'Run lab power-off etcd-2, and leave the node off for 15 s.',
        ],
        'not-long-enough': ['Leave the node off, and look at the API servers on the map.'],
        'server-unready': [
          'Was more than one member lost? Bring all machines back, and try again.',
          'Run lab power-on NODE, wait until everything is ready, then run lab power-off etcd-2',
        ],
        '*': ['lab power-off etcd-2'],
      },
    },
    {
      id: 'lose-both',
      title:
        'Power off a control-plane node and an etcd node together for 15 s, while writes still succeed',
      points: 2,
      kind: 'do',
      hints: {
        'nothing-lost': [
          'Power off one control-plane node and one etcd node, so that both are off at the same time.',
          'Run lab power-off cp-1 && lab power-off etcd-2',
        ],
        'process-only': [
          'You stopped a process, which is then restarted automatically. Power off the machines instead: each stays off until you power it on.',
          'Run lab power-off cp-1 && lab power-off etcd-2',
        ],
        'not-together': [
          'The first machine was on again before you powered off the second one.',
          'lab power-off cp-1 && lab power-off etcd-2',
        ],
        'not-long-enough': ['Leave both machines off for 15 s.'],
        'two-members-lost': [
          'etcd can lose only one of its three members.',
          'Run lab power-on etcd-3. Then power off a control-plane node instead.',
        ],
        'writes-stopped': [
          'Was another machine off, too? Writes need two members and one API server.',
          'Bring all machines back, wait until everything is ready, then power off one control-plane node and one etcd node.',
        ],
        '*': ['lab power-off cp-1 && lab power-off etcd-2'],
      },
    },
    {
      id: 'stacked-left',
      title:
        'How many members would have survived if etcd-1 had run on cp-1, etcd-2 on cp-2 and etcd-3 on cp-3?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Imagine that cp-1 and etcd-1 are a single machine, and also cp-2 and etcd-2, and cp-3 and etcd-3.',
          'Which of these three machines would you have lost?',
          'lab answer stacked-left NUMBER',
        ],
        'nothing-lost-yet': [
          'First power off a control-plane node and an etcd node at the same time. The question is about that loss.',
        ],
        'not-the-number': [
          'If you lost cp-1 and etcd-2, two of the three machines would be gone. If you lost cp-1 and etcd-1, only one would be.',
          'Count the different numbers in the names of the machines that you lost, and subtract the result from three.',
        ],
        '*': ['lab answer stacked-left NUMBER'],
      },
    },
    {
      id: 'all-back',
      title:
        'Bring both machines back, and wait until all members and API servers are healthy for 10 s',
      points: 1,
      kind: 'do',
      hints: {
        'nothing-lost': ['First power off a control-plane node and an etcd node at the same time.'],
        'still-off': ['Run lab power-on NODE for each machine that is off.'],
        'not-healthy-yet': [
          'Wait: an API server needs some seconds to become ready.',
          'ssh etcd-1 etcdctl endpoint health --cluster shows the state of the members. The map shows the API servers.',
        ],
        '*': ['Run lab power-on NODE for each machine that is off.'],
      },
    },
  ],
})

/** The presenter's notes up to the break. A test finds each figure in the lesson, and each mistake in the lab. */
import type { StepNotes } from '../../../wire/agenda-api.ts'
import type { StepId } from './plan.ts'

export const BEFORE_BREAK = {
  welcome: {
    say: [
      'High availability is a promise about what happens when something breaks. Today everybody has a cluster to break, and Reset repairs it.',
      'Show the map: three control plane nodes, two workers and a load balancer. All three schedulers are running, but only one holds the lease.',
      'Before the last task, ask what happens to a scheduler that is killed. The kubelet of its node starts it again, because it is a static Pod.',
      'Show a verdict, a hint and the timeline. Hints cost nothing.',
    ],
    times: [
      'A lab starts in a few seconds, and grades its tasks every second.',
      'The ConfigMap has no button, so learners type their first command there.',
    ],
    mistakes: [
      {
        code: 'not-the-holder',
        words: 'The answer names a standby. The map marks the holder with “holds lease”.',
      },
      {
        code: 'value-differs',
        words: 'The key of the ConfigMap is misspelt. It is “from”, with the value “workstation”.',
      },
      {
        code: 'mirror-pod-deleted',
        words:
          'The scheduler’s Pod is deleted with kubectl. That is only the mirror Pod, and the process keeps running.',
      },
      { code: 'machine-lost', words: 'A whole machine is powered off instead of one process.' },
    ],
  },
  why: {
    say: [
      'Ask what users notice when the only control plane node dies. Nothing: their requests never pass through the control plane.',
      'The kubelet restarts a crashed container by itself. The control plane is needed only to replace a whole Pod.',
      'The second failure is the outage. When a worker dies too, about half of the requests fail until the control plane is back.',
      'Many are surprised that a Pod whose readiness probe fails keeps getting requests without a control plane.',
    ],
    times: [
      'cp-1 has to be off for 15 seconds, and then together with a worker for 20 seconds.',
      'Healing takes about a minute: 15 s for the lease, 20 s for the silent node, and 10 s for the Pod. By default, the last two are 50 s and 300 s.',
      'A web server that is killed again waits 10 s for its restart, then 20 s.',
    ],
    mistakes: [
      {
        code: 'not-powered-off',
        words: 'cp-1 is unplugged instead of powered off, so it keeps running.',
      },
      {
        code: 'control-plane-on',
        words:
          'The web server is killed, or the worker is powered off, while cp-1 is on. cp-1 must be off first.',
      },
      { code: 'back-too-soon', words: 'A machine is powered on before the task has passed.' },
      {
        code: 'worker-came-back',
        words:
          'The worker is powered on together with cp-1. Its old Pod starts again, and nothing is replaced.',
      },
    ],
  },
  'active-active': {
    say: [
      'Three API servers are running, but the balancer knows only cp-1. Ask what kubectl gets if cp-1 dies: no answer.',
      'All three can work at the same time, because an API server keeps nothing that is not in etcd.',
      'The health check has to request /readyz. The kernel still accepts TCP connections for a frozen server.',
    ],
    times: [
      'HAProxy checks every 500 ms, and marks a server as down after two failures.',
      'When cp-3 loses power, writes fail for at most 3 s, or not at all.',
    ],
    mistakes: [
      {
        code: 'not-in-rotation',
        words: 'The configuration is right, but HAProxy was not reloaded.',
      },
      {
        code: 'held-for-down',
        words:
          'The health check uses plain HTTP, which the API server refuses, so the servers are marked as down.',
      },
      { code: 'tcp-check-only', words: 'The health check only opens a connection.' },
      {
        code: 'lost-without-spare',
        words: 'A node is powered off before all three servers are in rotation.',
      },
      {
        code: 'slow-check',
        words: 'The check is too rare. HAProxy’s default is three failures 2 s apart.',
      },
    ],
  },
  'one-acts': {
    say: [
      'Show this lesson on the projector, in a lab of your own. Start that lab during the step before.',
      'Ask what moves the scheduler’s lease: deleting its mirror Pod, killing a standby, or ending the leader’s process. Only the last does. Show it.',
      'Two controllers would decide the same thing, and do the work twice. API servers need no leader, because etcd puts their writes in order.',
      'There is no vote: the first candidate that writes its name into the Lease wins.',
    ],
    times: [
      'The holder renews the lease every 2 s, and gives up after trying for 10 s. Standbys wait for 15 s. The next lesson measures the result, so do not give it away.',
    ],
    mistakes: [
      { code: 'standby-ended', words: 'A standby is stopped. Read the Lease first.' },
      {
        code: 'lease-deleted',
        words: 'The Lease is deleted. The old holder keeps working, and creates it again.',
      },
    ],
  },
  failover: {
    say: [
      'Let everybody predict the time without a leader from the three timers, before the first kill.',
      'After SIGKILL, the standbys wait until the lease has expired. After SIGTERM, the scheduler releases its lease before it exits.',
      'Without a controller manager, the API still accepts the new number of replicas. The Pods appear after the failover, and the old ones keep running.',
      'The lease goes back to the same node in about one failover out of five. The restarted process is a new candidate.',
    ],
    times: [
      'After SIGKILL, there is no leader for 13 to 22 s. The median of the lesson’s simulation is 16.5 s.',
      'After SIGTERM, it is under 5 s, with a median of 0.9 s.',
      'Learners may have only 13 s between killing the controller manager and scaling. Tell them to read both tasks first.',
      'The optional last section takes about three minutes. It suits those who finish early.',
    ],
    mistakes: [
      {
        code: 'standby-ended',
        words:
          'A standby is stopped. The leader changes with each failover, so read the lease again.',
      },
      { code: 'ended-by-term', words: 'Terminate is used where the task asks for Kill.' },
      {
        code: 'scaled-while-acting',
        words: 'The Deployment is scaled before the controller manager is killed.',
      },
      {
        code: 'not-measured-yet',
        words:
          'The difference is taken from the lesson’s table, before both failovers were measured.',
      },
    ],
  },
  break: {
    say: [
      'Ask everybody to press End lab before they leave. This frees memory and CPU, and keeps their results.',
      'This step already offers the next lesson, so that its labs are ready after the break.',
    ],
    times: [],
    mistakes: [],
  },
} as const satisfies Partial<Record<StepId, StepNotes>>

/** The presenter's notes up to the break. A test finds each figure in the lesson, and each mistake in the lab. */
import type { StepNotes } from '../../../wire/agenda-api.ts'
import type { StepId } from './plan.ts'

export const BEFORE_BREAK = {
  welcome: {
    say: [
      'High availability is about what happens when something breaks. Today everyone gets a cluster to break, and Reset restores it.',
      'Show the map: three control plane nodes, two workers and a load balancer. All three schedulers are running, but only one holds the lease.',
      'Before the last task, ask what happens when you kill a scheduler. It is a static Pod, so the kubelet on its node restarts it.',
      'Show a verdict, a hint and the timeline. Hints do not cost points.',
    ],
    times: [
      'A lab starts in a few seconds and grades its tasks every second.',
      'The ConfigMap task has no button, so learners type their first command there.',
    ],
    mistakes: [
      {
        code: 'not-the-holder',
        words: 'The answer names a standby. The map marks the holder with “holds lease”.',
      },
      {
        code: 'value-differs',
        words:
          'They mistype the ConfigMap’s key. It should be “from”, with the value “workstation”.',
      },
      {
        code: 'mirror-pod-deleted',
        words:
          'They delete the scheduler’s Pod with kubectl. That is only the mirror Pod, so the process keeps running.',
      },
      {
        code: 'machine-lost',
        words: 'They power off a whole node instead of killing one process.',
      },
    ],
  },
  why: {
    say: [
      'Ask what users notice when the only control plane node dies. Nothing: their requests never pass through the control plane.',
      'The kubelet restarts a crashed container on its own. The control plane is needed only to replace a whole Pod.',
      'The second failure is the outage. If a worker also dies, about half of the requests fail until the control plane is back.',
      'This surprises many people: while the control plane is down, a Pod keeps getting requests even if its readiness probe fails.',
    ],
    times: [
      'cp-1 must stay off for 15 seconds. Then cp-1 and a worker must both be off for 20 seconds.',
      'Recovery takes about a minute: 15 s for the lease, 20 s for the unreachable node, and 10 s for the Pod. By default, the last two are 50 s and 300 s.',
      'If the web server is killed again, the kubelet backs off before restarting it: 10 s, then 20 s.',
    ],
    mistakes: [
      {
        code: 'not-powered-off',
        words: 'They unplug cp-1 instead of powering it off, so it keeps running.',
      },
      {
        code: 'control-plane-on',
        words:
          'They kill the web server or power off the worker while cp-1 is still up. cp-1 must be off first.',
      },
      { code: 'back-too-soon', words: 'They power a node back on before the task has passed.' },
      {
        code: 'worker-came-back',
        words:
          'They power on the worker along with cp-1. Its old Pod restarts, so nothing is replaced.',
      },
    ],
  },
  'active-active': {
    say: [
      'Three API servers are running, but the load balancer has only cp-1 as a backend. Ask what kubectl gets if cp-1 dies: no response.',
      'All three can serve requests at the same time, because API servers keep all their state in etcd.',
      'The health check has to request /readyz. The kernel still accepts TCP connections for a frozen server.',
    ],
    times: [
      'HAProxy checks every 500 ms and marks a server as down after two failures.',
      'When cp-3 loses power, writes fail for at most 3 s, or not at all.',
    ],
    mistakes: [
      {
        code: 'not-in-rotation',
        words: 'They fix the configuration but forget to reload HAProxy.',
      },
      {
        code: 'held-for-down',
        words:
          'The health check uses plain HTTP, which the API server rejects, so the servers are marked as down.',
      },
      { code: 'tcp-check-only', words: 'The health check only opens a connection.' },
      {
        code: 'lost-without-spare',
        words: 'They power off a node before all three servers are in rotation.',
      },
      {
        code: 'slow-check',
        words: 'The check interval is too long. HAProxy’s default is three failures 2 s apart.',
      },
    ],
  },
  'one-acts': {
    say: [
      'Show this lesson on the projector, in your own lab. Start that lab during the previous step.',
      'Ask what moves the scheduler’s lease: deleting its mirror Pod, killing a standby, or stopping the leader’s process. Only the last one does. Demonstrate it.',
      'Two active controllers would make the same decision and do the work twice. API servers need no leader, because etcd orders their writes.',
      'There is no vote: the first candidate to write its name into the Lease wins.',
    ],
    times: [
      'The holder renews the lease every 2 s and gives up after trying for 10 s. Standbys wait for 15 s. The next lesson measures the result, so do not give it away.',
    ],
    mistakes: [
      { code: 'standby-ended', words: 'They stop a standby. Tell them to read the Lease first.' },
      {
        code: 'lease-deleted',
        words: 'They delete the Lease. The holder keeps running and recreates it.',
      },
    ],
  },
  failover: {
    say: [
      'Before the first kill, have everyone use the three timers to predict how long there will be no leader.',
      'After SIGKILL, the standbys wait until the lease has expired. After SIGTERM, the scheduler releases its lease before it exits.',
      'Without a controller manager, the API still accepts the new replica count. The Pods appear after the failover, and the old ones keep running.',
      'The lease goes back to the same node in about one failover out of five. The restarted process is a new candidate.',
    ],
    times: [
      'After SIGKILL, there is no leader for 13 to 22 s. The median in the lesson’s simulation is 16.5 s.',
      'After SIGTERM, the gap is under 5 s, with a median of 0.9 s.',
      'Learners may have only 13 s between killing the controller manager and scaling. Tell them to read both tasks first.',
      'The optional last section takes about three minutes. Suggest it to anyone who finishes early.',
    ],
    mistakes: [
      {
        code: 'standby-ended',
        words:
          'They stop a standby. Each failover elects a new leader, so they need to read the Lease again.',
      },
      { code: 'ended-by-term', words: 'They use Terminate where the task asks for Kill.' },
      {
        code: 'scaled-while-acting',
        words: 'They scale the Deployment before killing the controller manager.',
      },
      {
        code: 'not-measured-yet',
        words: 'They take the difference from the lesson’s table before measuring both failovers.',
      },
    ],
  },
  break: {
    say: [
      'Ask everyone to press End lab before they leave. This frees memory and CPU, and their results are saved.',
      'This step already opens the next lesson, so its labs are ready after the break.',
    ],
    times: [],
    mistakes: [],
  },
} as const satisfies Partial<Record<StepId, StepNotes>>

/** The presenter's notes. A test finds each figure in the lesson, and each mistake in the lab. */
import type { StepNotes } from '../../../wire/agenda-api.ts'
import { BEFORE_BREAK } from './notes-before-break.ts'
import type { StepId } from './plan.ts'

export const NOTES: Readonly<Record<StepId, StepNotes>> = {
  ...BEFORE_BREAK,
  quorum: {
    say: [
      'A write is committed once a majority has it on disk. Any two majorities share a member, so a new leader has every committed write.',
      'Ask whether etcd is read-only without a majority. It is not: only serializable reads work, and the API server needs linearizable ones.',
      'When one member comes back with its data, nothing has to be restored. etcd elects a leader, the API servers become ready, and the load balancer puts them back in rotation.',
      'Ask how many failures a cluster of 6 members tolerates: 2, the same as a cluster of 5.',
    ],
    times: [
      'An election takes a second or two.',
      'Two members must stay down for ten seconds, and learners must read the note before either comes back.',
    ],
    mistakes: [
      { code: 'not-the-leader', words: 'The answer names a follower.' },
      {
        code: 'written-before',
        words: 'They create the ConfigMap while all three members are up, which proves nothing.',
      },
      {
        code: 'quorum-kept',
        words:
          'They stop only one member when the task needs two. The other two are still a majority.',
      },
      {
        code: 'asked-with-a-majority',
        words:
          'They submit the note while etcd still has a majority. Every lab has a different note.',
      },
    ],
  },
  'two-members': {
    say: [
      'Do only the first task and stop before “Add a third member”. Learners who stop there do not count as done on the class page.',
      'Ask how much safer a second control plane node makes the cluster. It makes it less safe: with two members, a majority needs both.',
      'If each node is down 1 day in 100, a two-member cluster is down about 2 days in 100, and a three-member cluster about 3 days in 10,000.',
      'You cannot remove the dead member, because a membership change is also a write. A cluster split across two server rooms has the same problem.',
    ],
    times: ['cp-2 must stay off for more than 10 s. No write succeeds until it is back.'],
    mistakes: [
      {
        code: 'process-only',
        words: 'They kill only the etcd process, and the kubelet restarts it immediately.',
      },
      { code: 'nobody-lost', words: 'They power off the worker, which has no etcd member.' },
    ],
  },
  losing: {
    say: [
      'Ask how long a single-replica application is down when its worker dies. With default settings, about six minutes.',
      'The API still shows the dead Pod as Running, because only its kubelet could report otherwise.',
      'The Pod tolerates the dead node’s taint for a while, because most unreachable nodes come back on their own.',
      'Tell everyone to keep this lab running and power the worker back on. The next lesson continues in the same lab.',
    ],
    times: [
      'By default, the cluster detects the failure after about 50 s, then waits another 300 s.',
      'This lab shortens the 50 s to 20 s. Learners may measure up to 10 s less (the grace period starts at the last heartbeat) or a little more (the controller checks every 5 s).',
    ],
    mistakes: [
      {
        code: 'not-measured-yet',
        words: 'They answer before the worker has been off long enough.',
      },
      {
        code: 'not-the-time',
        words:
          'Their answer does not match the time in their own lab. Point them to Measure on the timeline.',
      },
    ],
  },
  surviving: {
    say: [
      'Ask whether three replicas are enough. They are not: a third of the requests go to the dead Pod until the cluster detects the failure.',
      'Name the four changes: replicas on different workers, the Local traffic policy, a readiness probe, and shorter tolerations.',
      'The load balancer detects a dead worker in a second, while the cluster takes about a minute. Let the faster check decide where user traffic goes.',
    ],
    times: [
      'A new Pod needs six seconds before it can serve requests. The rollout must finish before learners power off the worker.',
      'The worker stays off for a full minute, and 99% of the requests in that minute must succeed. Three Pods are ready again after half a minute.',
      'To try again, learners power the worker back on, wait until it is Ready, and restart the rollout.',
    ],
    mistakes: [
      {
        code: 'dead-still-asked',
        words:
          'The traffic policy is still Cluster, so the other workers send requests to the dead Pod.',
      },
      {
        code: 'starting-asked',
        words:
          'There is no readiness probe, so the new Pod gets requests before it can serve them.',
      },
      { code: 'nothing-left', words: 'There is only one replica, or all three are on one worker.' },
      { code: 'not-healed', words: 'The tolerations are still 300 s.' },
      {
        code: 'not-scheduled',
        words:
          'A required anti-affinity rule leaves no worker for the new Pod. Two Pods have to share a worker.',
      },
    ],
  },
  debriefing: {
    say: [
      'Open “Debriefing” on the projector and have the class compare its measurements with the expected times. Then ask:',
      'Which failure did users notice, and for how long? The dead worker, until its Pod was removed from the Service. Losing the control plane or a leader did not affect them.',
      'Which pause was a timer, and which was work? The lease, the grace period and the toleration are timers. Starting a process or a Pod is work.',
      'What would have happened with two members, or with three in two zones? Losing either member, or the zone that has two, stops all writes.',
      'What would you change at work? Each lesson ends with “In production”.',
    ],
    times: [],
    mistakes: [],
  },
}

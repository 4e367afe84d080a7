/** The presenter's notes. A test finds each figure in the lesson, and each mistake in the lab. */
import type { StepNotes } from '../../../wire/agenda-api.ts'
import { BEFORE_BREAK } from './notes-before-break.ts'
import type { StepId } from './plan.ts'

export const NOTES: Readonly<Record<StepId, StepNotes>> = {
  ...BEFORE_BREAK,
  quorum: {
    say: [
      'A write is confirmed when a majority has it on disk. Any two majorities share a member, so a new leader has every confirmed write.',
      'Ask whether etcd is read-only without a majority. It is not: only serializable reads work, and the API server needs linearizable ones.',
      'When one member comes back with its data, nothing has to be restored. etcd elects a leader, the API servers become ready, and the balancer uses them again.',
      'Ask how many of 6 members can be lost: 2, no more than of 5.',
    ],
    times: [
      'An election takes a second or two.',
      'Two members have to be lost for ten seconds, and the note has to be read before one comes back.',
    ],
    mistakes: [
      { code: 'not-the-leader', words: 'The answer names a follower.' },
      {
        code: 'written-before',
        words:
          'The ConfigMap is created while all three members are running, so it proves nothing.',
      },
      {
        code: 'quorum-kept',
        words:
          'Only one member is stopped for the task that needs two. The other two are a majority.',
      },
      {
        code: 'asked-with-a-majority',
        words: 'The note is answered while etcd has a majority. Every lab has a different note.',
      },
    ],
  },
  'two-members': {
    say: [
      'Do only the first task, and stop before “Add a third member”. Learners who stop there do not count as done on the class page.',
      'Ask how much safer a second control plane node makes the cluster. It is less safe: a majority of two is both.',
      'If each machine is down on 1 day in 100, two members are down on about 2 days in 100, and three on about 3 days in 10,000.',
      'Removing the dead member does not help, because a change of members is a write, too. Two server rooms have the same problem.',
    ],
    times: ['cp-2 has to be off for more than 10 s. No write succeeds until it is back.'],
    mistakes: [
      {
        code: 'process-only',
        words: 'Only the process of etcd is killed, and the kubelet restarts it at once.',
      },
      { code: 'nobody-lost', words: 'The worker is powered off. It has no etcd member.' },
    ],
  },
  losing: {
    say: [
      'Ask when an application with one Pod is back after its worker has died. With default settings, it takes about six minutes.',
      'The API still shows the dead Pod as Running, because only its kubelet could report something else.',
      'The Pod tolerates the taint of the dead node, because most silent nodes come back by themselves.',
      'Everybody keeps this lab running, and powers the worker on again. The next lesson continues in the same lab.',
    ],
    times: [
      'By default, the cluster notices the loss after about 50 s, and then waits for 300 s.',
      'This lab shortens the 50 s to 20 s. Learners may measure up to 10 s less, because the period counts from the last renewal, or a little more, because the controller checks every 5 s.',
    ],
    mistakes: [
      {
        code: 'not-measured-yet',
        words: 'The answer is given before the worker has been off for long enough.',
      },
      {
        code: 'not-the-time',
        words: 'The answer is not the time of this lab. Measure on the timeline gives it.',
      },
    ],
  },
  surviving: {
    say: [
      'Ask whether three replicas are enough. They are not: a third of the requests go to the dead Pod until the cluster notices the loss.',
      'Name the four changes: replicas on different workers, the traffic policy Local, a readiness probe, and shorter tolerations.',
      'The balancer finds a dead worker in a second, and the cluster takes about a minute. So send users through the faster check.',
    ],
    times: [
      'A new Pod needs six seconds before it can answer. The rollout must be complete before the worker is powered off.',
      'The worker stays off for a whole minute, in which 99 % of the requests must be answered. Three Pods are ready again after half a minute.',
      'For another attempt, learners power the worker on, wait until it is Ready, and restart the rollout.',
    ],
    mistakes: [
      {
        code: 'dead-still-asked',
        words:
          'The traffic policy is still Cluster, so the other workers send requests to the dead Pod.',
      },
      {
        code: 'starting-asked',
        words: 'There is no readiness probe, so the new Pod gets requests before it can answer.',
      },
      { code: 'nothing-left', words: 'There is one replica, or all three are on one worker.' },
      { code: 'not-healed', words: 'The tolerations are still 300 s.' },
      {
        code: 'not-scheduled',
        words:
          'A required anti-affinity leaves no worker for the new Pod. Two Pods have to share one.',
      },
    ],
  },
  debriefing: {
    say: [
      'Open “Debriefing” on the projector, and let the room compare its times with the theory. Then ask:',
      'Which failure did users notice, and for how long? Not the loss of the control plane or of a leader, but that of a worker, until its Pod left the Service.',
      'Which pause was a timer, and which was work? The lease, the grace period and the toleration are timers. Starting a process or a Pod is work.',
      'What would have happened with two members, or with three in two zones? Losing either member, or the zone with two, stops all writes.',
      'What would you change at work? Each lesson ends with “In production”.',
    ],
    times: [],
    mistakes: [],
  },
}

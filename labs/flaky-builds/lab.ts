/** An incident: a rolling restart leaves most long-lived connections on one API server, which then refuses requests. */
import { defineIncident } from '../../src/grading/index.ts'
import { keepRunners } from './runners.ts'
import { test } from './test-run.ts'
import { PROBE, restartOrder } from './scene.ts'
import { setup } from './set-up.ts'

const CONNECTIONS = `ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,5"`
const FROM_THE_REQUEST = [
  'Send a request as a runner several times, and look at the full response: curl -ski -H "Authorization: Bearer $(kubectl -n ci create token runner)" https://lb:6443/api',
  'Do all API servers respond the same way? Replace lb with cp-1, cp-2 and cp-3. Then compare the ci line on each: kubectl --server https://cp-1:6443 get --raw /debug/api_priority_and_fairness/dump_priority_levels',
  `Count each server’s open connections: ${CONNECTIONS}. How did they get there? ssh lb-1 journalctl -u haproxy | grep maintenance`,
]
const PREVENT = [
  'Follow the 60 runners through a rolling restart on paper. Where does roundrobin send the second server’s runners, and then the third’s?',
  'Either the load balancer must prefer the server with the fewest connections, or the API servers must occasionally tell clients to reconnect.',
  'On lb-1, set balance leastconn in /etc/haproxy/haproxy.cfg, and restart HAProxy. Or add --goaway-chance=0.02 to each API server, one at a time. A smaller value is too slow for this test.',
]

export const lab = defineIncident({
  id: 'flaky-builds',
  title: 'Flaky builds',
  module: 'incidents',
  minutes: 25,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 1 },
  probes: [{ name: PROBE, url: 'api-load', everyMs: 500 }],
  recorder: { writes: 'sparse' },
  setup,
  alert: {
    name: 'BuildsFailing',
    summary: 'Builds are failing in a step that calls the Kubernetes API.',
  },
  story: (seed) => ({
    trigger: `The API servers were restarted one after the other, beginning with ${restartOrder(seed)[0]}.`,
    rootCause: `The runners keep their connections, and round robin balances only new ones. Most runners ended up on ${restartOrder(seed)[0]}, which had too few seats for them and answered with 429.`,
  }),
  meanwhile: keepRunners,
  test,
  engines: ['namespaces'],
  notOn: { kind: 'this lab needs HAProxy and a kind of fault that the engine kind does not have' },
  tasks: [
    {
      id: 'serve',
      title: 'End the outage: every runner request succeeds',
      points: 3,
      kind: 'do',
      hints: {
        'requests-fail': [
          ...FROM_THE_REQUEST,
          'A runner keeps its connection, and the load balancer only places new ones. A reload does not close any. If you restart the overloaded server, half of its runners move to one that is already busy.',
          'Make all runners reconnect while all servers are up: ssh lb-1 systemctl restart haproxy',
        ],
        '*': ['Wait a few seconds, and check again.'],
      },
    },
    {
      id: 'where',
      title: 'Where did the requests fail?',
      points: 1,
      kind: 'question',
      answerHelp: 'A host name, as lab nodes shows it.',
      hints: {
        '*': [
          ...FROM_THE_REQUEST,
          'If the outage is over, look for the server whose ci line has the most RejectedRequests.',
        ],
      },
    },
    {
      id: 'again',
      title: 'Make this outage impossible, and prove it with lab start',
      points: 3,
      kind: 'do',
      hints: {
        'outage-lasts': ['End the outage first. See the hints for the first task.'],
        uneven: [
          'More seats hide the symptom, but one server still does most of the work while another sits idle.',
          ...PREVENT,
        ],
        'fails-again': [
          'Closing the connections only helps until the next rolling restart.',
          ...PREVENT,
        ],
        'test-running': [`Watch the connections: ${CONNECTIONS}`],
        '*': PREVENT,
      },
    },
  ],
})

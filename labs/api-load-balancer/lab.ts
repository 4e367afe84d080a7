import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const CONFIG = '/etc/haproxy/haproxy.cfg'
/** The backend with which the lab begins: it names one server, as if an administrator had never added the others. */
const BACKEND = `backend kube-apiservers
    balance roundrobin
    server cp-1 172.30.0.11:6443
`

export const lab = defineLab({
  id: 'api-load-balancer',
  title: 'Three servers behind one endpoint',
  module: 'api-server',
  minutes: 20,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  setup: forwardToOneServerOnly,
  engines: ['namespaces'],
  notOn: {
    kind: 'kind’s load balancer is Envoy, and this lab is about the configuration of HAProxy',
  },
  tasks: [
    {
      id: 'three-servers',
      title: 'Put all three API servers behind the balancer, each with a health check on /readyz',
      points: 2,
      kind: 'do',
      hints: {
        'not-in-rotation': [
          'HAProxy sends clients only to the servers in its configuration, and reads the configuration only when it is reloaded.',
          `Add the missing servers at the end of ${CONFIG} on lb-1. Then run: ssh lb-1 systemctl reload haproxy`,
          'Add the lines server cp-2 172.30.0.12:6443 and server cp-3 172.30.0.13:6443. Above them, add option httpchk GET /readyz and default-server check check-ssl verify none.',
        ],
        'no-health-check': [
          'HAProxy does not check the health of its servers unless its configuration says so.',
          'The word check on a server line turns on the health check of that server. On a default-server line, it does so for all servers.',
          'Add option httpchk GET /readyz, and default-server check check-ssl verify none inter 500ms fall 2 rise 1; then run ssh lb-1 systemctl reload haproxy',
        ],
        'tcp-check-only': [
          'A frozen server still accepts connections, but it does not answer requests.',
          'Let HAProxy send a request and wait for the answer, with option httpchk.',
          'Add option httpchk GET /readyz to the backend, and check-ssl verify none after the word check: the API servers accept only TLS.',
        ],
        'other-path': [
          'A server that is alive is not always ready. Which path of the API server reports whether it can serve clients?',
          'In haproxy.cfg, the line with httpchk, or with http-check send, contains the path that HAProxy requests.',
          'Set option httpchk GET /readyz, then run ssh lb-1 systemctl reload haproxy',
        ],
        'held-for-down': [
          "The server is in HAProxy's configuration, but HAProxy marks it as down because the health check fails. Why does it fail?",
          'ssh lb-1 journalctl -u haproxy -n 20 shows why. The check may use plain HTTP, a wrong path or a wrong port.',
          'Use option httpchk GET /readyz, and default-server check check-ssl verify none inter 500ms fall 2 rise 1; then run ssh lb-1 systemctl reload haproxy',
        ],
        settling: [
          'All three servers are in rotation. They must stay in rotation for 2 s.',
          'Wait.',
        ],
        'not-reloaded': [
          'HAProxy reads its file only when it starts or reloads. Run systemctl reload haproxy on lb-1.',
        ],
        '*': [
          'The backend needs option httpchk GET /readyz, default-server check check-ssl verify none, and three server lines. Then run: ssh lb-1 systemctl reload haproxy',
        ],
      },
    },
    {
      id: 'lose-one',
      title: 'Lose one API server, and measure how long writes through the endpoint fail',
      points: 2,
      kind: 'do',
      hints: {
        'nothing-lost': [
          'Only a real loss shows whether the other servers can take over.',
          'When the first task has passed, power off one of the control-plane nodes.',
          'lab power-off cp-3',
        ],
        'lost-without-spare': [
          'When you lost that server, not all three servers were in rotation with a health check.',
          'Bring the server back, do the first task, and then lose a server again.',
          'Run lab power-on NODE, wait until lab check three-servers passes, then run lab power-off cp-3',
        ],
        'slow-check': [
          'HAProxy noticed the loss too late. How often does it check its servers?',
          'Without inter and fall, HAProxy checks every 2 s, and marks a server as down after three failed checks. Let it check more often.',
          'Set default-server check check-ssl verify none inter 500ms fall 2 rise 1, and reload HAProxy. Run lab power-on NODE, wait until that server is in rotation again, then lab power-off NODE.',
        ],
        'writes-failed': [
          'Writes failed for longer than necessary.',
          'Let HAProxy check more often (inter 500ms fall 2), and let it close the connections to a server that is down (on-marked-down shutdown-sessions).',
          'Run lab power-on NODE, wait until all three servers are in rotation, and lose one again.',
        ],
        'still-watching': [
          'The server is lost. Failed writes through the endpoint are now being measured.',
          'The measurement ends 15 s after the loss.',
          'Wait.',
        ],
        'came-back': [
          'The kubelet restarts a process that was killed. A node that is powered off stays away.',
        ],
        '*': ['Run lab power-off cp-3 when all three servers are in rotation with a health check.'],
      },
    },
  ],
})

async function forwardToOneServerOnly(setup: SetupContext): Promise<void> {
  const whole = await setup.readFile('lb-1', CONFIG)
  await setup.writeFile('lb-1', CONFIG, whole.replace(/^backend [^]*/m, BACKEND))
  // Restarts HAProxy, because a reload would leave existing connections to the other servers open for a while.
  await setup.unit('lb-1', 'restart', 'haproxy')
  await setup.until('the API behind the load balancer', async () => {
    await setup.exec('workstation', ['kubectl', 'get', '--raw', '/readyz'])
    return true
  })
}

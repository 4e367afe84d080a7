import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const CONFIG = '/etc/haproxy/haproxy.cfg'

export const lab = defineLab({
  id: 'frozen-server',
  title: 'A frozen API server',
  module: 'api-server',
  minutes: 20,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  setup: keepSessionsOfDownServers,
  engines: ['namespaces'],
  notOn: {
    kind: 'kind’s load balancer is Envoy, and this lab changes how HAProxy checks its servers',
  },
  tasks: [
    {
      id: 'sessions-hang',
      title: 'Freeze an API server that has sessions, and see them hang for 10 s',
      points: 1,
      kind: 'do',
      hints: {
        'not-frozen': [
          'A frozen process still exists, but it does nothing. Do not kill the API server.',
          'SIGSTOP freezes a process. Use Freeze on the map, lab freeze on the workstation, or pkill -STOP on the node.',
          'Run lab freeze cp-2/kube-apiserver, and leave the server frozen.',
        ],
        'killed-not-frozen': [
          'When a process ends, the kernel closes its connections, so the clients notice immediately.',
          'Freeze the server instead: lab freeze NODE/kube-apiserver',
          'Run lab freeze cp-2/kube-apiserver, and leave the server frozen.',
        ],
        'no-sessions': [
          'No client had a session on that server when it froze, so no session could hang.',
          'Open some sessions. The balancer sends each new connection to the next server, so three watches reach all three.',
          'Run lab thaw NODE/kube-apiserver, then for i in 1 2 3; do kubectl get nodes -w >/dev/null & done, and freeze the server again.',
        ],
        'not-long-enough': [
          'The server is frozen, and its sessions hang. Leave it like that.',
          'The sessions must hang for ten seconds after the balancer has marked the server as down.',
          'Wait.',
        ],
        '*': ['lab freeze cp-2/kube-apiserver'],
      },
    },
    {
      id: 'silence',
      title: 'For how many seconds was kubectl silent, from the freeze to the end of its watch?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Start a watch at one API server, freeze that server, and measure the time until kubectl gives up.',
          'Run time kubectl --server https://cp-2:6443 get nodes -w, and immediately after that in another terminal: lab freeze cp-2/kube-apiserver',
          'Run lab answer silence SECONDS, with the seconds that the command time printed as real.',
        ],
        'not-measured': [
          'No API server in this lab has been frozen for as long as your answer says.',
          'Measure the time: start a watch at one of the API servers, and freeze that server immediately after that.',
          'Run time kubectl --server https://cp-2:6443 get nodes -w, and immediately after that in another terminal: lab freeze cp-2/kube-apiserver',
        ],
        'not-the-time': [
          'When Go’s HTTP/2 client has received nothing for 30 s, it sends a ping and waits 15 s for the answer.',
          'Start the watch before the freeze, and measure how long that same watch lasts.',
          '30 s and 15 s are 45 s: lab answer silence 45',
        ],
        '*': ['Answer with a number of seconds, such as 12.'],
      },
    },
    {
      id: 'sessions-cut',
      title:
        'Let the balancer end the sessions of a server that it marks as down, and freeze a server again',
      points: 2,
      kind: 'do',
      hints: {
        'not-frozen': [
          'First make the balancer end the sessions of a server that is down. Then freeze a server again.',
          'On lb-1, add on-marked-down shutdown-sessions at the end of the default-server line in /etc/haproxy/haproxy.cfg.',
          'ssh lb-1 "sed -i \'/default-server/s/$/ on-marked-down shutdown-sessions/\' /etc/haproxy/haproxy.cfg && systemctl reload haproxy", then lab freeze cp-2/kube-apiserver',
        ],
        'sessions-hang': [
          'The balancer marked the frozen server as down, but left its sessions open.',
          'HAProxy closes these sessions only if the option on-marked-down shutdown-sessions is set. A new option takes effect after a reload.',
          'ssh lb-1 "sed -i \'/default-server/s/$/ on-marked-down shutdown-sessions/\' /etc/haproxy/haproxy.cfg && systemctl reload haproxy", then lab thaw NODE/kube-apiserver, and freeze the server again',
        ],
        'killed-not-frozen': [
          'When a process ends, the kernel closes its connections. So this does not show whether the balancer would have closed them.',
          'Freeze the server instead: lab freeze NODE/kube-apiserver',
          'lab freeze cp-2/kube-apiserver',
        ],
        'no-sessions': [
          'No client had a session on that server when it froze.',
          'The balancer sends each new connection to the next server, so three watches reach all three.',
          'Run lab thaw NODE/kube-apiserver, then for i in 1 2 3; do kubectl get nodes -w >/dev/null & done, and freeze the server again.',
        ],
        'not-by-the-balancer': [
          'At night nobody is there to end the sessions by hand.',
          'Add on-marked-down shutdown-sessions to the line default-server, and run systemctl reload haproxy.',
        ],
        '*': [
          'Add on-marked-down shutdown-sessions to the default-server line, reload HAProxy, and run lab freeze once more.',
        ],
      },
    },
  ],
})

async function keepSessionsOfDownServers(setup: SetupContext): Promise<void> {
  const whole = await setup.readFile('lb-1', CONFIG)
  await setup.writeFile('lb-1', CONFIG, whole.replace(' on-marked-down shutdown-sessions', ''))
  await setup.unit('lb-1', 'restart', 'haproxy')
  await setup.until('the API behind the load balancer', async () => {
    await setup.exec('workstation', ['kubectl', 'get', '--raw', '/readyz'])
    return true
  })
}

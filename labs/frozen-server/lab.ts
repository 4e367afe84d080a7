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
  classDebriefing: { onTheWay: ['sessions-hang'] },
  tasks: [
    {
      id: 'sessions-hang',
      title: 'Freeze an API server with open sessions, and watch them hang for 10 s',
      points: 1,
      kind: 'do',
      hints: {
        'not-frozen': [
          'A frozen process still exists, but it does nothing. Do not kill the API server.',
          'SIGSTOP freezes a process. Use Freeze on the map, lab freeze on the workstation, or pkill -STOP on the node.',
          'Run lab freeze cp-2/kube-apiserver, and leave the server frozen.',
        ],
        'killed-not-frozen': [
          'When a process exits, the kernel closes its connections, so clients find out immediately.',
          'Freeze the server instead: lab freeze NODE/kube-apiserver',
          'Run lab freeze cp-2/kube-apiserver, and leave the server frozen.',
        ],
        'no-sessions': [
          'No client had a session on that server when it froze, so there was nothing to hang.',
          'Open some sessions. The balancer sends each new connection to the next server, so three watches reach all three.',
          'Run lab thaw NODE/kube-apiserver, then for i in 1 2 3; do kubectl get nodes -w >/dev/null & done, and freeze the server again.',
        ],
        'not-long-enough': [
          'The server is frozen, and its sessions are hanging. Leave it frozen.',
          'The sessions must hang for 10 s after the balancer marks the server down.',
          'Wait.',
        ],
        '*': ['lab freeze cp-2/kube-apiserver'],
      },
    },
    {
      id: 'silence',
      title: 'How many seconds did kubectl hang on the frozen server?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Start a watch on one API server, freeze that server, and time how long kubectl takes to give up.',
          'Run time kubectl --server https://cp-2:6443 get nodes -w, then right away in another terminal: lab freeze cp-2/kube-apiserver',
          'Run lab answer silence SECONDS, with the seconds from the "real" line of the output.',
        ],
        'not-measured': [
          'No API server in this lab has been frozen for that long.',
          'To measure it, start a watch on one API server and freeze that server right away.',
          'Run time kubectl --server https://cp-2:6443 get nodes -w, then right away in another terminal: lab freeze cp-2/kube-apiserver',
        ],
        'not-the-time': [
          'After 30 s of silence, Go’s HTTP/2 client sends a ping and waits 15 s for the reply.',
          'Start the watch before the freeze, and measure how long that same watch lasts.',
          '30 s plus 15 s is 45 s: lab answer silence 45',
        ],
        '*': ['Answer with a number of seconds, such as 12.'],
      },
    },
    {
      id: 'sessions-cut',
      title: 'Make HAProxy close a failed server’s sessions, then freeze a server again',
      points: 2,
      kind: 'do',
      hints: {
        'not-frozen': [
          'First configure HAProxy to close sessions when it marks a server down. Then freeze a server again.',
          'On lb-1, add on-marked-down shutdown-sessions at the end of the default-server line in /etc/haproxy/haproxy.cfg.',
          'ssh lb-1 "sed -i \'/default-server/s/$/ on-marked-down shutdown-sessions/\' /etc/haproxy/haproxy.cfg && systemctl reload haproxy", then lab freeze cp-2/kube-apiserver',
        ],
        'sessions-hang': [
          'The balancer marked the frozen server down but left its sessions open.',
          'HAProxy only closes them if on-marked-down shutdown-sessions is set. Remember to reload after you add it.',
          'ssh lb-1 "sed -i \'/default-server/s/$/ on-marked-down shutdown-sessions/\' /etc/haproxy/haproxy.cfg && systemctl reload haproxy", then lab thaw NODE/kube-apiserver, and freeze the server again',
        ],
        'killed-not-frozen': [
          'When a process exits, the kernel closes its connections, so killing it does not test the balancer.',
          'Freeze the server instead: lab freeze NODE/kube-apiserver',
          'lab freeze cp-2/kube-apiserver',
        ],
        'no-sessions': [
          'No client had a session on that server when it froze. Connections from before a reload stay with the old HAProxy process, and do not count.',
          'The balancer sends each new connection to the next server, so three watches reach all three.',
          'Run lab thaw NODE/kube-apiserver, then for i in 1 2 3; do kubectl get nodes -w >/dev/null & done, and freeze the server again.',
        ],
        'not-by-the-balancer': [
          'Closing the sessions by hand does not count. HAProxy has to do it automatically.',
          'Add on-marked-down shutdown-sessions to the default-server line, and run systemctl reload haproxy.',
        ],
        'loaded-afterwards': [
          'The option is loaded now, but no freeze has tested it yet.',
          'Run lab thaw NODE/kube-apiserver, then for i in 1 2 3; do kubectl get nodes -w >/dev/null & done, and freeze the server again.',
        ],
        '*': [
          'Add on-marked-down shutdown-sessions to the default-server line, reload HAProxy, and run lab freeze again.',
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

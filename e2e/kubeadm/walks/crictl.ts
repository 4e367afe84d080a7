/** The examples in crictl's own documentation, and the commands that need a node's namespaces. */
import { file, type Step, type Walk } from '../step.ts'

const on = 'cp-1'
const crictl = (step: Omit<Step, 'page' | 'on'>): Step => ({ page: 'crictl', on, ...step })
const json = (path: string, content: object) => file(on, path, JSON.stringify(content))
const ID = /^[0-9a-f]{64}$/m
const idAs = (name: string) => new RegExp(`^(?<${name}>[0-9a-f]{64})$`, 'm')
const STOPS = `jq -c 'select(.component == "kube-scheduler" and .event == "exit") | [.signal, .by]'`

export const crictlWalk: Walk = {
  title: 'crictl',
  lab: 'single-control-plane',
  steps: [
    { on: 'workstation', command: 'crictl ps', status: 1, prints: /type: ssh cp-1 crictl/ },
    crictl({ command: 'crictl version', prints: /^Version:.*\nRuntimeName: +halab\n/ }),
    crictl({ command: 'crictl info', prints: /"RuntimeReady"/ }),
    crictl({ command: 'crictl pods', prints: /Ready +etcd-cp-1 +kube-system/ }),
    crictl({ command: 'crictl images', prints: /registry\.k8s\.io\/etcd .* [\d.]+MB/ }),
    crictl({ command: 'crictl ps -q --name kube-scheduler', prints: idAs('ID') }),
    crictl({ command: 'crictl logs --tail 50 $ID', prints: /^I\d{4} /m }),
    crictl({ command: 'crictl stats', prints: /kube-apiserver +[\d.]+ +[\d.]+MB/ }),
    crictl({ command: 'crictl statsp', prints: /kube-apiserver-cp-1 .* [\d.]+MB/ }),
    crictl({
      command: 'crictl stop $ID',
      prints: ID,
      effect: ['crictl ps --name kube-scheduler', /Running +kube-scheduler +1 /],
      note: 'ends the process, and the kubelet starts a new container',
    }),
    {
      on: 'workstation',
      command: `lab evidence --kind process --json | ${STOPS}`,
      prints: /^\["SIGKILL","learner"\]$/m,
    },
    crictl({ command: 'crictl inspect $ID', prints: /"exitCode": 137/ }),
    crictl({ command: 'crictl rm $ID', effect: ['! crictl inspect $ID', /NotFound/] }),

    json('pod.json', {
      metadata: { name: 'box', namespace: 'default', attempt: 1, uid: 'box-1' },
      log_directory: '/tmp',
      linux: {},
    }),
    json('container.json', {
      metadata: { name: 'echo' },
      image: { image: 'halab.dev/shell' },
      command: ['sh', '-c', 'echo started; exec socat TCP-LISTEN:80,fork EXEC:hostname'],
      log_path: 'echo.0.log',
      linux: {},
    }),
    crictl({
      command: 'crictl runp pod.json',
      prints: idAs('POD'),
      note: 'the kubelet leaves this sandbox alone; a real one would remove it',
    }),
    crictl({ command: 'crictl inspectp $POD', prints: /"ip": "(?<ADDRESS>10\.244\.[\d.]+)"/ }),
    crictl({
      command: 'crictl pull halab.dev/shell',
      prints: /Image is up to date for sha256:/,
      note: 'checks the name and lists the image; nothing is downloaded',
    }),
    crictl({ command: 'crictl inspecti halab.dev/shell', prints: /"halab.dev\/shell:latest"/ }),
    crictl({ command: 'crictl create $POD container.json pod.json', prints: idAs('ID') }),
    crictl({
      command: 'crictl start $ID',
      effect: ['socat -u TCP:$ADDRESS:80 -; cat /tmp/echo.0.log', /^box\n.* stdout F started$/m],
    }),
    crictl({ command: 'crictl exec $ID hostname', prints: /^box\n$/ }),
    { on, command: 'echo typed | crictl exec -i $ID cat', prints: /^typed\n$/ },
    { on, command: 'crictl exec $ID sh -c "exit 7"', status: 1, prints: /exit code 7/ },
    { on, command: "script -qec 'crictl exec -it $ID tty' /dev/null", prints: /\/dev\/pts\/\d/ },
    crictl({
      command: 'timeout 60 crictl port-forward $POD 8080:80 >/dev/null 2>&1 &',
      replaces: 'crictl port-forward $POD 8080:80',
      effect: ['socat -u TCP:127.0.0.1:8080 -', /^box$/m],
    }),
    crictl({
      command: 'crictl stopp $POD',
      prints: /Stopped sandbox/,
      effect: ['crictl pods --id $POD; ! pgrep -f "TCP-LISTE[N]:80,"', /NotReady/],
    }),
    crictl({ command: 'crictl rmp $POD', effect: ['crictl ps -aq --name echo', /^$/] }),
    crictl({
      command: 'crictl run container.json pod.json',
      prints: idAs('ID'),
      effect: ['crictl logs $ID', /^started$/m],
    }),
    crictl({ command: 'crictl rmi halab.dev/shell', prints: /Deleted: halab.dev\/shell:latest/ }),
    crictl({
      command: 'crictl events',
      status: 1,
      prints: /Unimplemented/,
      note: 'is not supported, like `update`, `checkpoint`, `metricsp` and `logs --reopen`',
    }),
  ],
}

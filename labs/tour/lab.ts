import { defineLab } from '../../src/grading/index.ts'

export const lab = defineLab({
  id: 'tour',
  title: 'A tour of the lab',
  module: 'start',
  minutes: 15,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  setup: async () => {},
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'find-leader',
      title: 'On which node does the scheduler hold its lease?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'The map shows one scheduler with the words "holds lease"; the other two are standbys.',
          'The cluster says the same: kubectl -n kube-system get lease kube-scheduler',
          'The column HOLDER shows NODE_UUID. Answer with the node: lab answer find-leader NODE',
        ],
        'not-the-holder': [
          'Each of the three control plane nodes runs a scheduler. Which one does the Lease name?',
          'kubectl -n kube-system get lease kube-scheduler shows the name in the column HOLDER.',
          'lab answer find-leader "$(kubectl -n kube-system get lease kube-scheduler -o jsonpath={.spec.holderIdentity})"',
        ],
        '*': ['Answer with the name of a node, as the map shows it.'],
      },
    },
    {
      id: 'use-kubectl',
      title: 'Create the ConfigMap first-steps in the namespace default, with from=workstation',
      points: 1,
      kind: 'do',
      hints: {
        'configmap-missing': [
          'The terminal "workstation" has kubectl, and the credentials that kubectl needs for this cluster.',
          'kubectl create configmap takes keys and values with --from-literal.',
          'kubectl create configmap first-steps --from-literal=from=workstation',
        ],
        'other-namespace': [
          'A ConfigMap belongs to one namespace, and yours is not in the namespace default.',
          'Without -n, kubectl works in the namespace default.',
          'kubectl -n default create configmap first-steps --from-literal=from=workstation',
        ],
        'value-differs': [
          'Look at what you stored: kubectl get configmap first-steps -o yaml',
          'The ConfigMap needs the key "from" with the value "workstation", exactly.',
          `kubectl patch configmap first-steps --type merge -p '{"data":{"from":"workstation"}}'`,
        ],
        'line-break': [
          'echo and most editors end a file with a line break, and --from-file stores all of the file.',
          'Use --from-literal, or write the file with printf workstation.',
          `kubectl patch configmap first-steps --type merge -p '{"data":{"from":"workstation"}}'`,
        ],
        '*': [
          'Wait until the API answers again, then look: kubectl get configmap first-steps -o yaml',
        ],
      },
    },
    {
      id: 'kill-and-return',
      title: 'Kill one process of the control plane, and watch what happens',
      points: 1,
      kind: 'do',
      hints: {
        'nothing-killed': [
          'On the map, open a component of cp-1, cp-2 or cp-3. It has a button for each fault.',
          'From the workstation: lab kill cp-2/kube-scheduler',
          'Run lab kill cp-2/kube-scheduler, then watch the map: the kubelet restarts the scheduler immediately.',
        ],
        'machine-lost': [
          'You powered off a whole machine. In this task, only one process must end, and its machine must keep running.',
          'Power the machine on with lab power-on NODE, then kill a single component.',
          'lab kill cp-2/kube-scheduler',
        ],
        'mirror-pod-deleted': [
          'You deleted a mirror Pod. It only shows the process in the API, so the process itself continued.',
          'Kill the process on its node: on the map, with lab kill, or over ssh.',
          'lab kill cp-2/kube-scheduler',
        ],
        'manifest-changed': [
          'You changed a manifest, so the kubelet restarted the process on purpose. This task is about a crash.',
          'Leave the manifest as it is, and kill the process: on the map, with lab kill, or over ssh.',
          'lab kill cp-2/kube-scheduler',
        ],
        'not-back-yet': [
          'The kubelet restarts every component that has a static Pod manifest on its node.',
          'After several crashes, the kubelet waits longer each time: 10 s, 20 s, up to 5 minutes.',
          'Wait, or kill a component on another node.',
        ],
        '*': ['lab kill cp-2/kube-scheduler'],
      },
    },
  ],
})

/** The tasks of the incident. Only their later hints name the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const SCALE_DOWN =
  'Another team runs four Pods that are as large as those of the shop. Only two of them fit: kubectl -n NAMESPACE scale deployment NAME --replicas=2'
const OWN_CLASS =
  'Run kubectl create priorityclass shop --value=1000000. Then set priorityClassName: shop in the Pod template of each Deployment of the shop, one after another, and run lab start.'

export const tasks: readonly TaskSpec[] = [
  {
    id: 'serve',
    title: 'Get every page of the shop back, with two ready Pods each',
    points: 3,
    kind: 'do',
    hints: {
      'shop-incomplete': [
        'Start with the Pods of the page that fails: kubectl -n shop get pods -o wide. kubectl describe says what a Pod is waiting for.',
        'The shop had room on these workers before. What takes that room now? kubectl describe node w-1 lists the requests of each Pod.',
        SCALE_DOWN,
      ],
      'request-cut': [
        'A smaller request does not make a program use less memory. It only hides the need from the scheduler.',
        'kubectl rollout undo restores the former Pod template of a Deployment. Which Pods could wait instead?',
        SCALE_DOWN,
      ],
      '*': ['kubectl get pods -A -o wide', SCALE_DOWN],
    },
  },
  {
    id: 'origin',
    title: 'Where did the incident begin?',
    points: 1,
    kind: 'question',
    answerHelp: 'The name of a node or of a namespace.',
    hints: {
      '*': [
        'What happened just before the first Pod of the shop ended? kubectl get events -A --sort-by=.metadata.creationTimestamp',
        'Three teams have deployed something. Compare the memory that their Pods request.',
        "Answer with the namespace of the other team whose Pods are large: kubectl get deployments -A -o custom-columns='NAMESPACE:.metadata.namespace,MEMORY:..requests.memory'",
      ],
    },
  },
  {
    id: 'ended-by',
    title: "Who or what took the shop's Pods away?",
    points: 1,
    kind: 'question',
    choices: [
      'The API server',
      'The controller manager',
      'The kernel',
      'The kubelet',
      'The scheduler',
      'A person with kubectl',
    ],
    sameInEveryRun: true,
    hints: {
      '*': [
        'The Pods are gone, but their events stay for an hour: kubectl -n shop get events',
        'Look at the last events of a Pod that no longer exists. With -o wide, the column SOURCE names what reported each event.',
        'The kubelet only carried the decision out. See kubectl -n shop get events -o wide --field-selector reason=Preempted',
      ],
    },
  },
  {
    id: 'never-again',
    title: 'Make it impossible, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'not-tested': [
        'You can run lab start as often as you like. If the test fails, the outage can still happen, and its verdict says how.',
        'Why was one Pod allowed to take the place of another? Compare kubectl get priorityclasses with .spec.priority of the Pods. What could a team do tomorrow?',
        OWN_CLASS,
      ],
      'test-running': ['Watch the test: kubectl get pods -A --watch'],
      'shop-shrank': [
        'Which priority do the Pods of the shop have, and which is the highest that another team can get? A PodDisruptionBudget does not stop the scheduler.',
        'Raise the shop above the class urgent, or keep that class from preempting, or restrict it for all namespaces. A ResourceQuota covers only its own namespace. A Pod keeps the priority with which it was created.',
        OWN_CLASS,
      ],
      'team-locked-out': [
        'The workers have room for two large Pods besides the shop, and the other team must be able to use it.',
        'Look for a quota or policy that refuses all Pods, for cordoned workers, and for additional Pods of the shop.',
        'kubectl get events -A --field-selector type=Warning shows why the Pods were refused or got no node.',
      ],
      'system-class': [
        'What happens when the workers are full, and a Pod that the whole cluster needs has to start?',
        OWN_CLASS,
      ],
      '*': ['Check that kubectl get nodes works and shows all nodes as Ready. Then run lab start.'],
    },
  },
]

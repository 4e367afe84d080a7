import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const CONFIG = '/etc/haproxy/haproxy.cfg'
const WORKERS = ['w-1', 'w-2', 'w-3']
/**
 * The configuration of the site's load balancer. Like most cloud load balancers, it tries only once to forward a
 * connection. It stops using a worker after two failed checks, which takes 400 ms plus the timeouts of the checks.
 */
const BALANCER = `
# Users reach the site here: http://lb/
frontend web
    bind *:80
    default_backend workers

backend workers
    balance roundrobin
    retries 0
    timeout connect 400ms
    timeout check 300ms
    default-server check inter 200ms fall 2 rise 2
${WORKERS.map((name) => `    server ${name} ${name}:30080\n`).join('')}`

const ONCE_MORE =
  'Then run lab power-on NODE, wait until all Pods of web are ready, and power off a worker again.'

export const lab = defineLab({
  id: 'node-loss',
  title: 'Losing a worker',
  module: 'nodes',
  minutes: 35,
  topology: { controlPlanes: 1, workers: 3, etcd: 'stacked', balancers: 1 },
  // A lost worker is noticed after 20 s instead of 50 s, so that the learner does not have to wait so long.
  timers: { nodeMonitorGraceSeconds: 20 },
  addons: ['dns'],
  // The recorder sends requests as a user would: through the balancer, which forwards them to the workers' NodePorts.
  probes: [{ name: 'web', url: 'http://lb/', everyMs: 200 }],
  watch: ['workloads'],
  setup,
  engines: ['namespaces'],
  notOn: {
    kind: 'this lab’s load balancer forwards users to the workers, but that of kind forwards only to API servers',
  },
  tasks: [
    {
      id: 'noticed',
      title: 'How many seconds after the loss of a worker is its Node no longer Ready?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Power off a worker, and watch its Node: kubectl get nodes -w',
          'The timeline shows both moments: when the worker lost power, and when its Node became NotReady.',
          'lab answer noticed SECONDS, for example 22.5',
        ],
        'not-a-number': ['Answer with a number of seconds.', 'lab answer noticed SECONDS'],
        'not-measured-yet': [
          'When you answered, no worker had been without power for long enough.',
          'Run lab power-off w-1, and wait until kubectl get nodes shows w-1 as NotReady.',
          'Leave the worker off until then, and answer after that.',
        ],
        'not-the-time': [
          'Compare the two moments on the timeline.',
          'Measure from the loss of power until the Node is NotReady. In this lab, a Node becomes NotReady 20 s after the last sign of life from its kubelet.',
          'Run lab evidence --kind node and lab evidence --kind fault. Each line begins with its number and its time in seconds. Subtract the time of the loss of power from the time at which the Node became NotReady.',
        ],
        '*': [
          'In lab evidence, take the time of the node line with ready=Unknown, and subtract the time of the fault line with phase=begin. Answer in seconds.',
        ],
      },
    },
    {
      id: 'survives',
      title:
        'Power off the worker with the most Pods of web, and have 99 % of the requests of the next minute answered',
      points: 3,
      kind: 'do',
      hints: {
        'no-worker-lost': [
          'First prepare the Deployment named web for the loss of a worker. Then power off a worker that runs Pods of web.',
          'kubectl get pods -o wide shows on which node each Pod runs.',
          'Run lab power-off w-1, and leave w-1 off for a minute.',
        ],
        'not-the-worst': [
          'That worker ran fewer Pods of web than another one. What happens if the worker with the most Pods is lost?',
          'kubectl get pods -o wide shows on which node each Pod runs.',
          'Run lab power-on NODE, wait until the worker is Ready, and power off the one with the most Pods.',
        ],
        'nothing-left': [
          'All ready Pods of web were on that worker.',
          'The Deployment named web needs more replicas, on different nodes. Which field tells the scheduler to spread them?',
          'Set replicas: 3, and add topologySpreadConstraints with topologyKey kubernetes.io/hostname and whenUnsatisfiable ScheduleAnyway.',
        ],
        'too-soon': [
          'The Pods on that worker had only just started. No user depended on them yet, so their loss proves nothing.',
          'Run lab power-on NODE, and wait until all Pods of web have answered requests for some seconds.',
          'Then power off the worker with the most Pods of web.',
        ],
        'not-in-use': [
          'The Pods on that worker had not answered any request. Does the Service select them, and had they finished starting?',
          'kubectl describe service web shows the selector and the endpoints. Without a readinessProbe, a Pod counts as ready before it can answer.',
          'Make the Service select every Pod of web. Run lab power-on NODE, wait until all Pods have answered requests, and power off a worker again.',
        ],
        'dead-still-asked': [
          'The balancer no longer used the dead worker, but requests still failed. What sent them to the dead Pods?',
          'A worker forwards a request for a NodePort to any Pod of the Service, even to a dead one on another worker, until the cluster notices the loss. A field of the Service can keep requests on the worker that receives them.',
          `Run kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'. ${ONCE_MORE}`,
        ],
        'starting-asked': [
          'A new Pod got requests before it could answer them. How can the Service know when a Pod is ready?',
          'The path /readyz of the web server reports whether it can answer.',
          `Add this to the container: readinessProbe: { httpGet: { path: /readyz, port: 8080 }, periodSeconds: 1 }. ${ONCE_MORE}`,
        ],
        'answered-by-others': [
          'In that minute, too many answers did not come from Pods of web.',
          'The Service must select the Pods of the Deployment named web, and the balancer must forward requests to the Service.',
        ],
        'not-long-enough': [
          'Few enough requests have failed so far. Leave the worker off for the rest of the minute.',
          'Wait.',
        ],
        'came-back': [
          'The worker was on again before the minute was over.',
          'Run kubectl rollout restart deployment/web, so that the Pods are spread again. Then power off a worker, and leave it off.',
        ],
        '*': [
          'The Deployment named web needs three replicas that are spread over the workers, a readinessProbe on /readyz, tolerationSeconds 10, and externalTrafficPolicy Local. Then power off the worker with the most Pods.',
        ],
      },
    },
    {
      id: 'healed',
      title:
        'Have all Pods of web ready again within a minute after the loss of a worker, with that worker still off',
      points: 2,
      kind: 'do',
      hints: {
        'no-worker-lost': ['Power off a worker that runs a Pod of web, and leave it off.'],
        'nothing-lost': [
          'That worker ran no Pod of web, so nothing had to be replaced.',
          'kubectl get pods -o wide shows on which node each Pod runs.',
        ],
        'nothing-left': [
          'All Pods of web were on that worker, so users got no answers until a new Pod was ready.',
          'The Deployment named web needs more replicas, on more than one worker. The previous task needs that, too.',
          'Run lab power-on NODE, set replicas to 3, add topologySpreadConstraints, and power off a worker again.',
        ],
        healing: [
          'The cluster notices the loss after 20 s. After that, the Pods stay on the lost worker for as long as their tolerations allow.',
          'kubectl get pods -o wide -w',
          'Wait.',
        ],
        'not-healed': [
          'After a minute, no ready Pod had replaced the lost one. For how long may a Pod stay on an unreachable node?',
          'kubectl get pod NAME -o jsonpath={.spec.tolerations} shows 300 s. Every Pod gets this default unless it sets its own value.',
          `Add tolerations for node.kubernetes.io/unreachable and node.kubernetes.io/not-ready, with effect NoExecute and tolerationSeconds 10. ${ONCE_MORE}`,
        ],
        'not-scheduled': [
          'A new Pod was created, but the scheduler finds no node for it. Which of your rules forbids both remaining workers?',
          'Run kubectl describe pod NAME for the Pod that is Pending.',
          `Two workers must be able to run three Pods. So use whenUnsatisfiable: ScheduleAnyway, or preferred instead of required anti-affinity. ${ONCE_MORE}`,
        ],
        'came-back': [
          'The worker was on again before its Pod was replaced, so the old Pod is running again.',
          'Power off the worker again, and leave it off until all Pods of web are ready.',
        ],
        '*': [
          'Set tolerationSeconds 10 for node.kubernetes.io/unreachable and node.kubernetes.io/not-ready. Then power off a worker, and wait.',
        ],
      },
    },
  ],
})

/** Installs an application with one Pod and default settings, and puts it behind the site's balancer. */
async function setup({ apply, exec, readFile, unit, writeFile }: SetupContext): Promise<void> {
  await apply('web.yaml')
  await writeFile('lb-1', CONFIG, (await readFile('lb-1', CONFIG)) + BALANCER)
  await unit('lb-1', 'reload', 'haproxy')
  const retry = ['--retry', '60', '--retry-delay', '1', '--retry-all-errors', '--max-time', '2']
  await exec('workstation', ['curl', '-sSf', ...retry, 'http://lb/'])
  // Run kubectl only when the new HAProxy answers, because a connection made during the reload may be reset.
  await exec('workstation', ['kubectl', 'rollout', 'status', 'deployment/web', '--timeout=60s'])
}

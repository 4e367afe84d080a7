import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { zonesOf } from './zones.ts'

/** How to repeat the rollout. A failed rollout does not count any more after a complete rollback. */
const AGAIN = `Run kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}', then kubectl set image deployment/web web=halab.dev/web:1. When that is rolled out, set the image to halab.dev/web:2 in the same way.`

export const lab = defineLab({
  id: 'spread',
  title: 'Not all in one place',
  module: 'nodes',
  minutes: 25,
  topology: { controlPlanes: 1, workers: 4, etcd: 'stacked', balancers: 1 },
  watch: ['workloads'],
  setup,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'rolled-out',
      title:
        'Roll out halab.dev/web:2 to web, with a Pod on each worker and at least three Pods ready all the time',
      points: 2,
      kind: 'do',
      hints: {
        'not-begun': [
          'The Deployment named web still runs version 1.',
          'kubectl set image deployment/web web=halab.dev/web:2',
          `First kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}', then set the image.`,
        ],
        stuck: [
          'A Pod of the new version is Pending. Which worker could run it, as long as each worker has an old Pod?',
          'kubectl describe pod NAME shows why it is Pending. An old Pod must be removed first. Which setting forbids that?',
          `Run kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'`,
        ],
        undone: [
          'The Deployment named web runs another version again. The new version never ran on all workers.',
          'Why did the rollout not continue? Which worker could run a new Pod, as long as each worker has an old one?',
          `kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}', then set the image once more.`,
        ],
        together: [
          'The new version is running, but one of the workers has no Pod of it.',
          'The anti-affinity keeps the Pods on different workers, and the taint keeps them off cp-1. Do not change either of them.',
          'Undo your change with kubectl rollout undo deployment/web --to-revision=1. Change the strategy instead: maxSurge 0, maxUnavailable 1. Then set the image again.',
        ],
        'too-few-ready': [
          'For a while fewer than three Pods of web were ready.',
          'The Deployment replaces one Pod at a time if its strategy allows that.',
          AGAIN,
        ],
        'scaled-down': [
          'You made room by running fewer Pods. You would have to do that by hand for every update.',
          'Which field of the Deployment lets every rolling update run one Pod less for a moment?',
          `First run kubectl scale deployment web --replicas=4. ${AGAIN}`,
        ],
        recreated: [
          'This is a new Deployment with the same name. The old one was deleted, with all its Pods.',
          'Run lab reset, and change the existing Deployment.',
        ],
        '*': [
          `kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}', then: kubectl set image deployment/web web=halab.dev/web:2`,
        ],
      },
    },
    {
      id: 'even',
      title: 'Get two of shop’s four Pods into each zone, with at least three ready all the time',
      points: 2,
      kind: 'do',
      hints: {
        uneven: [
          'Kubernetes does not move running Pods. What makes the scheduler place new ones, and which rule spreads them?',
          'kubectl get nodes -L topology.kubernetes.io/zone shows the zones, and kubectl get pods -l app=shop -o wide shows the Pods.',
          'Add topologySpreadConstraints to the Pod template: maxSkew 1, topologyKey topology.kubernetes.io/zone, whenUnsatisfiable DoNotSchedule, labelSelector app: shop, matchLabelKeys [pod-template-hash].',
        ],
        'too-few-ready': [
          'The Pods are evenly spread now, but for a while fewer than three were ready.',
          'If you change the Pod template, a Deployment with the strategy RollingUpdate replaces its Pods one by one.',
          'Start again: if the Pod template has topologySpreadConstraints, remove them. Cordon both workers of one zone, run kubectl rollout restart deployment/shop, and uncordon the workers when the rollout is complete. Then add the constraints.',
        ],
        'scaled-down': [
          'The task needs four Pods of shop.',
          'kubectl scale deployment shop --replicas=4',
        ],
        '*': [
          'Add topologySpreadConstraints to the Pod template of shop: maxSkew 1, topologyKey topology.kubernetes.io/zone, whenUnsatisfiable DoNotSchedule.',
        ],
      },
    },
    {
      id: 'zone-lost',
      title: 'Power off the zone with the most Pods of shop, with two Pods left in the other one',
      points: 1,
      kind: 'do',
      hints: {
        'no-zone-lost': [
          'In this lab, a zone is lost when none of its machines has power.',
          'kubectl get nodes -L topology.kubernetes.io/zone',
          'Spread the Pods of shop first. Then run lab power-off for both workers of one zone.',
        ],
        'one-worker-only': [
          'One of the two workers in that zone is still running.',
          'kubectl get nodes -L topology.kubernetes.io/zone',
          'Run lab power-off for the other worker, too.',
        ],
        'nothing-left': [
          'Fewer than two Pods of shop were outside of the lost zone.',
          'Run lab power-on for both workers, and spread the Pods of shop over the zones first.',
          'The hints of the previous task show how. Then power off a zone again.',
        ],
        'not-the-worst': [
          'The zone that you powered off ran fewer Pods of shop than the other zone.',
          'kubectl get pods -l app=shop -o wide',
          'Run lab power-on for both workers. Then power off the zone with more Pods, or spread the Pods of shop first.',
        ],
        'not-long-enough': ['Leave both workers off for ten seconds.', 'Wait.'],
        '*': [
          'Spread the Pods of shop evenly, then run lab power-off for both workers of one zone.',
        ],
      },
    },
  ],
})

/**
 * Divides four workers into two zones, and installs two applications. The constraints of web are so strict that web
 * cannot be updated. The Pods of shop are all in one zone, as if the other zone had been under maintenance.
 */
async function setup({ seed, apply, exec }: SetupContext): Promise<void> {
  const kubectl = (...args: string[]) => exec('workstation', ['kubectl', ...args])
  const zones = [...zonesOf(seed)]
  for (const [worker, zone] of zones)
    await kubectl('label', 'node', worker, `topology.kubernetes.io/zone=${zone}`)
  const away = zones.filter(([, zone]) => zone === 'zone-b').map(([worker]) => worker)
  await kubectl('cordon', ...away)
  await apply('shop.yaml')
  await kubectl('rollout', 'status', 'deployment/shop', '--timeout=60s')
  await kubectl('uncordon', ...away)
  await apply('web.yaml')
  await kubectl('rollout', 'status', 'deployment/web', '--timeout=60s')
}

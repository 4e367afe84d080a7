import { defineGrader } from '../src/grading/index.ts'
import { balancerForwards } from './built-cluster/balancer.ts'
import { dnsIsSpread } from './built-cluster/dns.ts'
import { survivedDrill } from './built-cluster/drill.ts'
import { etcdFormed } from './built-cluster/etcd.ts'
import { clusterCreated } from './built-cluster/init.ts'
import { controlPlanesJoined } from './built-cluster/join.ts'
import { observed } from './built-cluster/looks.ts'
import { workerJoined } from './built-cluster/worker.ts'

export const grader = defineGrader({
  lab: 'three-machines-external-etcd',
  tasks: {
    etcd: observed(etcdFormed),
    balancer: observed(balancerForwards),
    init: observed(clusterCreated),
    'control-planes': observed(controlPlanesJoined),
    worker: { mode: 'level', check: observed(workerJoined) },
    dns: observed(dnsIsSpread),
    survives: { mode: 'latest', check: observed(survivedDrill) },
  },
})

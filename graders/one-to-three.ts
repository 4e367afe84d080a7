import { type Check, defineGrader, pass } from '../src/grading/index.ts'
import { dnsIsSpread } from './built-cluster/dns.ts'
import { observed } from './built-cluster/looks.ts'
import { certificateHasName } from './one-to-three/certificate.ts'
import { endpointStored } from './one-to-three/endpoint.ts'
import { joined } from './one-to-three/joined.ts'
import { kubeProxyMoved } from './one-to-three/kube-proxy.ts'
import { kubeconfigsMoved } from './one-to-three/kubeconfigs.ts'
import { inOriginalCluster } from './one-to-three/original.ts'
import { appServed, lastTest } from './one-to-three/test-result.ts'

/** A task that has passed keeps its verdict, so its check need not start processes every second from then on. */
function untilPassed(check: Check): Check {
  const whole = observed(inOriginalCluster(check))
  const key = `${check.name} has passed`
  return async (context) => {
    if (context.sightings.has(key)) return pass('This task has passed.')
    const from = context.now()
    const verdict = await whole(context)
    if (verdict.status === 'pass') context.sightings.set(key, { from, to: context.now() })
    return verdict
  }
}

export const grader = defineGrader({
  lab: 'one-to-three',
  tasks: {
    certificate: untilPassed(certificateHasName),
    endpoint: untilPassed(endpointStored),
    kubeconfigs: untilPassed(kubeconfigsMoved),
    'control-planes': untilPassed(joined),
    dns: untilPassed(dnsIsSpread),
    'kube-proxy': untilPassed(kubeProxyMoved),
    survives: lastTest,
    served: untilPassed(appServed),
  },
})

/** Opens the shop where no worker's loss can reach it, and makes sure that no Pod starts without its proxy. */
import type { SetupContext } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { SHOP_PROBE, openShop } from '../shared/meshed-shop.ts'

const SETTLE_MS = 180_000
const INJECTOR = 'mutatingwebhookconfiguration/linkerd-proxy-injector-webhook-config'
/** With the default, Ignore, a call to a lost injector would give a Pod that needs no mesh. */
const FAIL = [{ op: 'replace', path: '/webhooks/0/failurePolicy', value: 'Fail' }]

/** With the shop and its DNS on cp-1, the loss of a worker takes only Pods of Linkerd. */
const ROLE = 'node-role.kubernetes.io/control-plane'
const nodeSelector = { [ROLE]: '' }
const DNS_ON_CP = { spec: { replicas: 1, template: { spec: { nodeSelector } } } }

export async function setup(lab: SetupContext): Promise<void> {
  const system = (...args: string[]) => kubectl(lab, '-n', 'kube-system', ...args)
  await kubectl(lab, 'patch', INJECTOR, '--type=json', '--patch', JSON.stringify(FAIL))
  await system('patch', 'deployment/coredns', '--patch', JSON.stringify(DNS_ON_CP))
  await openShop(lab, { nodeSelector, tolerations: [{ key: ROLE, effect: 'NoSchedule' }] })
  const nodes = '--output=jsonpath={.items[*].spec.nodeName}'
  const moved = async () =>
    (await system('get', 'pods', '-l', 'k8s-app=kube-dns', nodes)) === 'cp-1'
  await lab.until('the old Pods of CoreDNS to end', moved, SETTLE_MS)
  // Ready Pods do not prove that a request gets through both proxies.
  const request = ['curl', '--fail', '--silent', '--max-time', '5', SHOP_PROBE.url]
  const answers = () => lab.exec('workstation', request).then(Boolean, () => false)
  await lab.until('an answer of the shop', answers, SETTLE_MS)
}

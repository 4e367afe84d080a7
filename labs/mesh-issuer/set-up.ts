/** Gives Linkerd a trust anchor whose key the learner has, and an issuer that expires tonight. Then opens the shop. */
import type { SetupContext } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { openShop } from '../shared/meshed-shop.ts'
import { FIRST_ISSUER_SECONDS, REFRESH_SECONDS, RESTART_MS } from './limits.ts'
import { TRUST_ROOTS, installIssuer, makeAnchor, patch, readSigningFile } from './signing.ts'

const REFRESH = { name: 'LINKERD2_PROXY_IDENTITY_MAX_REFRESH', value: `${REFRESH_SECONDS}s` }

/** The part of the installation's stored settings that changes. */
interface Values {
  identityTrustAnchorsPEM: string
  identity: { issuer: { tls: { crtPEM: string } } }
  proxy: { additionalEnv?: readonly object[] }
}

export async function setup(lab: SetupContext): Promise<void> {
  const linkerd = (...args: string[]) => kubectl(lab, '-n', 'linkerd', ...args)
  // Proxies with different anchors cannot talk to each other, so all old Pods end before the first new one starts.
  await linkerd('scale', 'deployments', '--all', '--replicas=0')
  await linkerd('delete', 'pods', '--all', '--now', '--wait=false')
  await replaceCertificates(lab)
  const variable = `${REFRESH.name}=${REFRESH.value}`
  await linkerd('set', 'env', 'deployments', '--all', '--containers=linkerd-proxy', variable)
  await lab.until(
    'the old Pods of Linkerd to end',
    async () => !(await linkerd('get', 'pods', '-o=name')),
  )
  await linkerd('scale', 'deployments', '--all', '--replicas=1')
  const ready = '--output=jsonpath={.items[*].status.readyReplicas}'
  await lab.until(
    'Linkerd to start again',
    async () => (await linkerd('get', 'deployments', ready)) === '1 1 1' && injects(lab),
    RESTART_MS,
  )
  await openShop(lab)
}

async function replaceCertificates(lab: SetupContext): Promise<void> {
  await makeAnchor(lab)
  for (const file of ['ca.crt', 'ca.key']) {
    const input = await readSigningFile(lab, file)
    await lab.exec('workstation', ['sh', '-c', `umask 077; cat >~/${file}`], { input })
  }
  const anchor = await readSigningFile(lab, 'ca.crt')
  await patch(lab, `configmap/${TRUST_ROOTS}`, { data: { 'ca-bundle.crt': anchor } })

  const read = ['get', 'configmap/linkerd-config', '--output=jsonpath={.data.values}']
  const values = JSON.parse(await kubectl(lab, '-n', 'linkerd', ...read)) as Values
  values.identityTrustAnchorsPEM = anchor
  values.identity.issuer.tls.crtPEM = await installIssuer(lab, FIRST_ISSUER_SECONDS)
  values.proxy.additionalEnv = [REFRESH]
  await patch(lab, 'configmap/linkerd-config', {
    data: { values: JSON.stringify(values, null, 2) },
  })
}

/** Whether a new Pod would get a proxy. Until the injector answers, Pods are created without one. */
async function injects(lab: SetupContext): Promise<boolean> {
  const pod = ['run', 'trial', '--image=halab.dev/web:1', '--annotations=linkerd.io/inject=enabled']
  const names = '--output=jsonpath={.spec.initContainers[*].name}'
  return (await kubectl(lab, ...pod, '--dry-run=server', names)).includes('linkerd-proxy')
}

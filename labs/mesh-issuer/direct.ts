/** Watches the certificates, and installs an issuer that soon expires after each `lab start`. */
import type { Director, StartReply } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'
import { readAnchors } from './certificates.ts'
import { SHORT_ISSUER_SECONDS } from './limits.ts'
import { installIssuer, readSigningFile } from './signing.ts'
import { PROXIES, watchCertificates } from './watch.ts'

export async function direct(director: Director): Promise<void> {
  await Promise.all([watchCertificates(director), offerExpiry(director)])
}

async function offerExpiry(director: Director): Promise<void> {
  const anchor = (await readSigningFile(director, 'ca.crt')).trim()
  for (;;) {
    await director.untilStart(() => reply(director, anchor))
    await shortenIssuer(director).catch(() =>
      director.note('not-started', 'The lab could not replace the issuer. Run lab start again.'),
    )
  }
}

async function reply({ history, query }: Director, anchor: string): Promise<StartReply> {
  const anchors = await readAnchors(query)
  if (anchors === undefined) return { refuse: 'the API does not answer. Repair the cluster first' }
  if (!anchors.includes(anchor)) {
    return {
      refuse:
        'the lab can sign only with its own trust anchor, which you have replaced. Run lab reset',
    }
  }
  if (history.notes(PROXIES).at(-1)?.values.expired) {
    return { refuse: 'the certificates have already expired. Repair the mesh first' }
  }
  return { accept: `The lab installs an issuer that expires in ${SHORT_ISSUER_SECONDS} s.` }
}

async function shortenIssuer(director: Director): Promise<void> {
  await installIssuer(director, SHORT_ISSUER_SECONDS)
  // After any change to a Pod, the kubelet updates the Pod's volumes at once.
  const pods = ['pods', '--selector=linkerd.io/control-plane-component=identity']
  const mark = `halab.dev/started=${Math.round(director.now())}`
  await kubectl(director, '-n', 'linkerd', 'annotate', '--overwrite', ...pods, mark)
}

/** Checks the kubeconfig of the workstation, which is a copy that kubeadm does not know about. */
import {
  type GraderContext,
  type Verdict,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { certificateIn, lasts } from './files.ts'
import { OUTPUT_CHARACTERS } from './limits.ts'

const EMBEDDED = 'grep -sh --devices=skip client-certificate-data: ~/.kube/config'
/** `--flatten` also shows a certificate that is in a file of its own. */
const CURRENT = 'kubectl config view --minify --flatten | grep client-certificate-data:'
const TRY_OUT = ['kubectl', '--request-timeout=2s', 'auth', 'can-i', 'list', 'nodes']

const RENEWED = pass('kubectl on the workstation works with a new certificate.')
const OLD = fail(
  'old-kubeconfig',
  '~/.kube/config on the workstation still has a certificate that expires tonight. Replace it with a renewed kubeconfig.',
)

export async function kubeconfigRenewed(context: GraderContext): Promise<Verdict> {
  const { query, sightings } = context
  if (sightings.has('kubeconfig')) return RENEWED
  const from = context.now()
  // grep goes first, because it costs far less than kubectl, and this check runs every second.
  for (const script of [EMBEDDED, CURRENT]) {
    const read = await query.exec('workstation', ['sh', '-c', script])
    if (!read.ok) return unanswered(read)
    if (hasOnlyOld(context, read.value.stdout)) return OLD
  }
  const tried = await query.exec('workstation', TRY_OUT)
  if (!tried.ok) return unanswered(tried)
  if (tried.value.exitCode !== 0) {
    const message = 'kubectl on the workstation cannot list the nodes. Run it to see why.'
    return fail('kubeconfig-broken', message)
  }
  sightings.set('kubeconfig', { from, to: context.now() })
  return RENEWED
}

function hasOnlyOld(context: GraderContext, output: string): boolean {
  const certificates = output
    .slice(0, OUTPUT_CHARACTERS)
    .split('\n')
    .flatMap((line) => certificateIn(line.slice(line.indexOf(':') + 1)) ?? [])
  return certificates.length > 0 && certificates.every(({ validTo }) => !lasts(context, validTo))
}

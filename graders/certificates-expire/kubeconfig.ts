/** Checks the kubeconfig of the workstation, which is a copy that kubeadm does not know about. */
import {
  type GraderContext,
  type Verdict,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { certificateIn } from './files.ts'
import { DAY_MS, OUTPUT_CHARACTERS } from './limits.ts'

const EMBEDDED = 'grep -sh --devices=skip client-certificate-data: ~/.kube/config'
/** `--flatten` also shows a certificate that is in a file of its own. Of a token, only the claims are printed. */
const CURRENT = String.raw`kubectl config view --minify --flatten | sed -nE '/client-certificate-data:/p; s/^ *token: [^.]+\.([^.]+)\..*/claims:\1/p'`
const TRY_OUT = ['kubectl', '--request-timeout=2s', 'auth', 'can-i', 'list', 'nodes']

const RENEWED = pass(
  'kubectl on the workstation works, and its credentials are valid for more than a day.',
)
const OLD = fail(
  'old-kubeconfig',
  '~/.kube/config on the workstation has credentials that expire within a day. Replace it with a renewed kubeconfig.',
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

function hasOnlyOld({ history, now }: GraderContext, output: string): boolean {
  const ends = output
    .slice(0, OUTPUT_CHARACTERS)
    .split('\n')
    .flatMap((line) => endOf(line) ?? [])
  return ends.length > 0 && ends.every((end) => history.msOf(end) - now() <= DAY_MS)
}

/** When the certificate or token in a line of the output expires. */
function endOf(line: string): string | undefined {
  const data = line.slice(line.indexOf(':') + 1)
  if (!line.startsWith('claims:')) return certificateIn(data)?.validTo
  const exp = /"exp": ?(\d{1,11})\b/.exec(Buffer.from(data, 'base64url').toString())?.[1]
  return exp === undefined ? undefined : new Date(Number(exp) * 1000).toISOString()
}

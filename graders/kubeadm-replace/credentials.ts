/** Checks that the cluster has what `kubeadm join --control-plane` needs: a bootstrap token, and the certificates. */
import {
  type GraderContext,
  type Verdict,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { replaced } from './members.ts'

interface Secrets {
  readonly items: readonly {
    readonly metadata: { readonly name: string }
    readonly type: string
    readonly data?: Readonly<Record<string, string>>
  }[]
}

export async function credentialsExist(context: GraderContext): Promise<Verdict> {
  // The certificates can also be copied by hand, and a careful operator deletes the token after the join.
  if (replaced(context.history).holding.length > 0) return pass('cp-3 has joined the cluster.')
  const secrets = await context.query.get<Secrets>('/api/v1/namespaces/kube-system/secrets')
  if (!secrets.ok) return unanswered(secrets)
  const { items } = secrets.value
  // upload-certs creates a token, too, but that one cannot be used to log in: it only limits the life of the Secret.
  const hasToken = items.some(
    ({ type, data }) =>
      type === 'bootstrap.kubernetes.io/token' &&
      data?.['usage-bootstrap-authentication'] === btoa('true'),
  )
  if (!hasToken) {
    return fail('no-token', 'The cluster has no bootstrap token for joining a node. Create one.')
  }
  if (!items.some(({ metadata }) => metadata.name === 'kubeadm-certs')) {
    return fail(
      'certificates-expired',
      'There is a token, but the kubeadm-certs Secret has expired, so no certificate key works. Upload the certificates again.',
    )
  }
  return pass('The cluster has a bootstrap token and the kubeadm-certs Secret.')
}

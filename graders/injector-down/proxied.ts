/** Checks that the application runs, and that the injector gave each of its Pods a proxy. */
import {
  type GraderContext,
  type Verdict,
  unobservable,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { PROXY } from '../linkerd/control-plane.ts'

interface Deployment {
  readonly spec: {
    readonly replicas?: number
    readonly template: {
      readonly spec: {
        readonly containers: readonly { readonly name: string }[]
        readonly initContainers?: readonly { readonly name: string }[]
      }
    }
  }
}

export async function proxied(context: GraderContext): Promise<Verdict> {
  const { history, query, signal } = context
  const found = await query.get<Deployment>('/apis/apps/v1/namespaces/shop/deployments/web', signal)
  if (!found.ok) {
    return found.status === 404
      ? fail(
          'no-pods',
          'There is no web Deployment in the shop namespace. Run lab reset to get it back.',
        )
      : unanswered(found)
  }
  const { replicas = 1, template } = found.value.spec
  const { containers, initContainers = [] } = template.spec
  if ([...containers, ...initContainers].some(({ name }) => name === PROXY)) {
    return fail(
      'proxy-by-hand',
      `The web Pod template itself contains the ${PROXY} container. Remove the container from the template, and let the injector add it to the Pods.`,
    )
  }
  const blind = unobservable(context, ['pods', 'processes'])
  if (blind) return blind
  const pods = history
    .pods({ namespace: 'shop', owner: 'ReplicaSet/web-' })
    .filter(({ deletedMs, deletingMs }) => deletedMs === null && deletingMs === null)
  const evidence = pods.flatMap((pod) => pod.evidence)
  const bare = pods.find(({ sidecars }) => !sidecars.includes(PROXY))
  if (bare) {
    return fail(
      'pod-without-proxy',
      `${bare.name} has no ${PROXY}, because it was created while the API server was skipping the injector. Delete the Pod so that it gets replaced.`,
      bare.evidence,
    )
  }
  if (pods.length === 0 || replicas === 0) return fail('no-pods', 'The web Deployment has no Pods.')
  const running = pods.filter(
    ({ ready, name }) =>
      ready &&
      history
        .processes({ component: `pod/shop/${name}/${PROXY}` })
        .some(({ exitMs }) => exitMs === null),
  )
  return running.length >= Math.max(replicas, 2)
    ? pass(`${running.length} web Pods are ready, each with a running proxy.`, evidence)
    : fail(
        'not-ready-yet',
        `Ready web Pods with a running proxy: ${running.length}. There must be at least ${Math.max(replicas, 2)}.`,
        evidence,
      )
}

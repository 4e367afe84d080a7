/** Checks that the API server calls Linkerd's webhooks, and refuses objects if the webhooks do not answer. */
import {
  type GraderContext,
  type Verdict,
  unobservable,
  fail,
  unanswered,
} from '../../src/grading/index.ts'
import { type Selector, selects } from '../labels.ts'
import { INJECTOR_CONFIGURATION } from './control-plane.ts'

export const CONFIGURATIONS = [
  INJECTOR_CONFIGURATION,
  'linkerd-sp-validator-webhook-config',
  'linkerd-policy-validator-webhook-config',
] as const

interface Configuration {
  readonly webhooks?: readonly {
    readonly failurePolicy?: string
    readonly namespaceSelector?: Selector
    readonly objectSelector?: Selector
    readonly rules?: readonly {
      readonly operations?: readonly string[]
      readonly resources?: readonly string[]
    }[]
  }[]
}
interface Namespace {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> }
}

const MUTATING = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations'

/** A `fail` if one of `configurations` is missing, or does not have the failure policy Fail; null if all have it. */
export function whoIgnores(
  context: GraderContext,
  configurations: readonly string[],
): Verdict | null {
  for (const name of configurations) {
    const last = context.history.webhooks({ name }).at(-1)
    if (!last || last.deleted) {
      return (
        unobservable(context, ['webhooks']) ??
        fail(
          'webhook-deleted',
          `There is no webhook configuration named ${name}, so the API server does not call Linkerd.`,
          last?.evidence,
        )
      )
    }
    if (last.failurePolicy !== 'Fail') {
      return (
        unobservable(context, ['webhooks']) ??
        fail(
          'policy-ignored',
          `${name} has failurePolicy ${last.failurePolicy}: if Linkerd does not respond, the API server accepts objects unchanged. Set it to Fail.`,
          last.evidence,
        )
      )
    }
  }
  return null
}

/** A `fail` if the API server does not call the injector for new Pods of the namespace; null if it does. */
export async function whyNotAsked(
  context: GraderContext,
  namespace: string,
): Promise<Verdict | null> {
  const { query, signal } = context
  const [configuration, around] = await Promise.all([
    query.get<Configuration>(`${MUTATING}/${INJECTOR_CONFIGURATION}`, signal),
    query.get<Namespace>(`/api/v1/namespaces/${namespace}`, signal),
  ])
  if (!configuration.ok) return unanswered(configuration)
  if (!around.ok) return unanswered(around)
  const [webhook] = configuration.value.webhooks ?? []
  const labels = around.value.metadata.labels ?? {}
  const asked =
    webhook?.rules?.some(
      ({ operations = [], resources = [] }) =>
        operations.some((each) => each === 'CREATE' || each === '*') &&
        resources.some((each) => each === 'pods' || each === '*'),
    ) === true &&
    selects(webhook.namespaceSelector ?? {}, labels) &&
    // The label `app: web` is an example of the labels of an application's Pod, which has none of Linkerd's own labels.
    selects(webhook.objectSelector ?? {}, { app: 'web' })
  return asked
    ? null
    : fail(
        'namespace-exempt',
        `The API server does not call the injector for Pods in the ${namespace} namespace, because a label or a selector exempts them. Remove that exemption.`,
      )
}

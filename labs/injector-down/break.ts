/** The ways in which the injector may be broken when the lab starts. The seed chooses one. */

export interface Break {
  /** Why the injector does not answer. The causes of all faults are the choices of the lab's question `cause`. */
  readonly cause: string
  /** Shell commands that break the injector. Bash runs each of them on the workstation. */
  readonly commands: readonly string[]
}

const KUBECTL = 'kubectl -n linkerd'
const patch = (what: string, change: object) =>
  `${KUBECTL} patch ${what} -p '${JSON.stringify(change)}'`
const PODS = 'pods -l linkerd.io/control-plane-component=proxy-injector'
const BUNDLE = 'webhooks[0].clientConfig.caBundle'

export const BREAKS: readonly [Break, ...Break[]] = [
  {
    cause: 'Its Pods find no node',
    commands: [
      // Scaled to 0 first, because a rolling update would keep two of the Pods.
      `${KUBECTL} scale deployment/linkerd-proxy-injector --replicas=0`,
      `${KUBECTL} wait --for=delete ${PODS} --timeout=60s`,
      patch('deployment/linkerd-proxy-injector', {
        spec: { replicas: 3, template: { spec: { nodeSelector: { pool: 'mesh' } } } },
      }),
    ],
  },
  {
    cause: 'Its Service selects none of its Pods',
    commands: [
      patch('service/linkerd-proxy-injector', {
        spec: { selector: { 'linkerd.io/control-plane-component': 'injector' } },
      }),
      // The API server keeps its connection to a real injector open, and a selector affects only new connections.
      `${KUBECTL} delete ${PODS}`,
      `${KUBECTL} rollout status deployment/linkerd-proxy-injector --timeout=60s`,
    ],
  },
  {
    cause: 'The API server does not trust its certificate',
    commands: [
      // The CA of another webhook, as if copied from the wrong place.
      `ca=$(kubectl get validatingwebhookconfiguration linkerd-sp-validator-webhook-config -o jsonpath='{.${BUNDLE}}')
      kubectl patch mutatingwebhookconfiguration linkerd-proxy-injector-webhook-config --type=json \\
        -p '[{"op": "replace", "path": "/webhooks/0/clientConfig/caBundle", "value": "'"$ca"'"}]'`,
    ],
  },
]

/** `draw` returns a number in [0, n) for a salt. */
export function drawnBreak(draw: (salt: string, n: number) => number): Break {
  return BREAKS[draw('break', BREAKS.length)] ?? BREAKS[0]
}

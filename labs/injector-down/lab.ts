import { type SetupContext, defineLab } from '../../src/grading/index.ts'
import { BREAKS, drawnBreak } from './break.ts'

export const lab = defineLab({
  id: 'injector-down',
  title: 'No injector, no Pods',
  module: 'linkerd',
  minutes: 20,
  drawsFailure: true,
  topology: { controlPlanes: 1, workers: 3, etcd: 'stacked', balancers: 1 },
  addons: ['linkerd-ha'],
  watch: ['workloads', 'pdbs', 'webhooks'],
  setup,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'refused-by',
      title: 'Which webhook call is failing for the web Pods?',
      points: 1,
      kind: 'question',
      sameInEveryRun: true,
      hints: {
        unanswered: [
          'A Deployment creates a ReplicaSet, and the ReplicaSet creates Pods. Which of these objects reports an error?',
          'Run kubectl -n shop describe replicaset, and read the events.',
          'The name is in quotes after "failed calling webhook".',
        ],
        'wrong-answer': [
          'The ReplicaSet’s events contain the name.',
          'kubectl -n shop get events --field-selector reason=FailedCreate',
          'The name is in quotes after "failed calling webhook".',
        ],
        '*': ['lab answer refused-by NAME, with the name of the webhook.'],
      },
    },
    {
      id: 'system-goes-on',
      title: 'Start your own Pod in kube-system while shop is still blocked',
      points: 1,
      kind: 'do',
      hints: {
        'no-pod-there': [
          'Which namespaces does the webhook not cover? See its namespaceSelector.',
          'kubectl get mutatingwebhookconfiguration linkerd-proxy-injector-webhook-config -o yaml',
          'kubectl -n kube-system run still-works --image=halab.dev/web:1',
        ],
        'not-ready-yet': ['The API server has accepted the Pod. Wait until the Pod is ready.'],
        'injector-was-back': [
          'When you started your Pod in kube-system, the shop namespace was already accepting Pods again, so your Pod proves nothing.',
          'lab reset breaks the injector again.',
          'After the reset: kubectl -n kube-system run still-works --image=halab.dev/web:1',
        ],
        '*': ['kubectl -n kube-system run still-works --image=halab.dev/web:1'],
      },
    },
    {
      id: 'cause',
      title: 'Why is the webhook call failing?',
      points: 1,
      kind: 'question',
      choices: BREAKS.map(({ cause }) => cause),
      hints: {
        unanswered: [
          'Follow the call from the API server to the injector: webhook configuration, certificate, Service, endpoints, Pods. Where does it stop?',
          'The end of the error message says whether the connection was refused or the certificate was not trusted. kubectl -n linkerd get pods,endpointslices shows the rest.',
          'Either the Pods have no node, or the Pods are ready but the Service has no endpoints, or the API server does not trust the certificate. lab linkerd-check detects the first and the last of these causes.',
        ],
        'wrong-answer': [
          'Does the injector have Pods? Are they ready? Does its Service list them as endpoints?',
          'kubectl -n linkerd get pods,endpointslices -o wide',
          'If no Pod is ready, they cannot be scheduled. If Pods are ready but there are no endpoints, the Service selects none of them. If there are endpoints, the certificate is the cause.',
        ],
        '*': ['Choose the cause that matches what you have seen.'],
      },
    },
    {
      id: 'injector-back',
      title: 'Fix the injector without weakening its webhook',
      points: 2,
      kind: 'do',
      hints: {
        'still-down': [
          'The injector’s Service has no endpoints for the API server to connect to.',
          'Run kubectl -n linkerd get service,pods,endpointslices --show-labels -o wide. Are the Pods ready, and do their labels match the Service’s selector?',
          'If the Pods are Pending, remove the nodeSelector, which matches no node. If they are ready, set the Service’s selector to linkerd.io/control-plane-component: proxy-injector.',
        ],
        'still-refused': [
          'The API server can connect to the injector, but does not trust its certificate.',
          'The certificate is in the Secret linkerd-proxy-injector-k8s-tls. caBundle in the webhook configuration says which certificate the API server trusts. lab linkerd-check compares the two.',
          'The injector has a self-signed certificate. Copy tls.crt from the Secret, still in base64, to /webhooks/0/clientConfig/caBundle.',
        ],
        'not-all-back': [
          'The injector responds, but it has fewer Pods than before.',
          'The injector needs three ready Pods on three nodes.',
          'kubectl -n linkerd get pods -o wide',
        ],
        'webhook-deleted': [
          'Pods start now, but without a proxy, because the API server no longer calls the injector.',
          'You deleted the webhook configuration. lab reset restores it, and everything else in the lab.',
          'Run lab reset, and fix whatever stops the API server from reaching the injector.',
        ],
        'policy-ignored': [
          'Pods start now, but the injector does not add a proxy to them.',
          'The Ignore policy only hides the outage. Calls to the injector are still failing.',
          'Set failurePolicy back to Fail, and fix whatever stops the API server from reaching the injector.',
        ],
        'namespace-exempt': [
          'The API server no longer calls the injector for Pods in the shop namespace, so they get no proxy.',
          'Check the namespace’s labels and the webhook’s selectors.',
          'kubectl label namespace shop config.linkerd.io/admission-webhooks-',
        ],
        '*': ['Find out where the call from the API server to the injector fails, and fix that.'],
      },
    },
    {
      id: 'proxied',
      title: 'Get web running again, with a proxy in every Pod',
      points: 1,
      kind: 'do',
      hints: {
        'no-pods': [
          'Which controller creates the Pods, and when does it retry?',
          'After repeated failures, a ReplicaSet backs off for up to 16 minutes.',
          'A new ReplicaSet does not wait: kubectl -n shop rollout restart deployment/web',
        ],
        'not-ready-yet': ['The Pods are starting. Watch them: kubectl -n shop get pods'],
        'pod-without-proxy': [
          'A proxy can only be injected when a Pod is created.',
          'This Pod was created while the API server was skipping the injector, which produces no error.',
          'When the injector is back, run kubectl -n shop delete pod NAME',
        ],
        'proxy-by-hand': [
          'The web Pod template contains the proxy. Which component should add it to the Pods?',
          'Remove the proxy from the template, and let the injector add it.',
          'kubectl -n shop edit deployment web',
        ],
        '*': ['kubectl -n shop rollout restart deployment/web'],
      },
    },
  ],
})

/** Installs an application with proxies, breaks the injector, and then deletes all Pods of the application. */
async function setup({ apply, exec, draw, until }: SetupContext): Promise<void> {
  const bash = (line: string) => exec('workstation', ['bash', '-ceuo', 'pipefail', line])
  await apply('shop.yaml')
  await bash('kubectl -n shop rollout status deployment/web --timeout=60s')
  for (const line of drawnBreak(draw).commands) await bash(line)
  await until('Pods of shop to be refused', () =>
    bash('! kubectl -n shop run probe --image=halab.dev/web:1 --dry-run=server').then(
      () => true,
      () => false,
    ),
  )
  await bash('kubectl -n shop delete pods --all')
}

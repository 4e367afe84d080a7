/** The agents' manifests, and how they are installed. The learner finds them in `~/manifests`, so they have no comments. */
import type { SetupContext } from '../../src/grading/index.ts'
import { AGENT_FOLDER } from './agent-program.ts'
import { type Agent, imageOf, levelOf } from './scene.ts'

type Lab = Pick<SetupContext, 'exec' | 'seed'>

/** Priority and Fairness sees only the impersonated group, which it exempts. */
const KUBECTL =
  'kubectl --kubeconfig=/etc/kubernetes/admin.conf --server=https://cp-1:6443 --as=installer --as-group=system:masters'

/** Runs kubectl on cp-1, so that neither the load nor the learner's kubeconfig has an effect on it. */
export async function kubectl(lab: Lab, args: string, input = ''): Promise<string> {
  return (await lab.exec('cp-1', `${KUBECTL} ${args}`.split(' '), { input })).stdout
}

/** Applies each object that the API accepts, and then throws if it has refused one. */
export const install = (lab: Lab, manifests: readonly string[]): Promise<string> =>
  kubectl(lab, 'apply --validate=false -f -', manifests.join('---\n'))

export function releaseOf(seed: number, agent: Agent, tag: string): string {
  const { namespace, name } = agent
  return `apiVersion: v1
kind: Namespace
metadata: { name: ${namespace} }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: ${name}, namespace: ${namespace} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ${name} }
rules:
  - { apiGroups: [''], resources: [pods, nodes], verbs: [get, list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: ${name} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${name} }
subjects:
  - { kind: ServiceAccount, name: ${name}, namespace: ${namespace} }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: ${name} }
spec:
  matchingPrecedence: 1000
  priorityLevelConfiguration: { name: ${levelOf(seed, agent, tag)} }
  rules:
    - subjects:
        - { kind: ServiceAccount, serviceAccount: { name: ${name}, namespace: ${namespace} } }
      resourceRules:
        - { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true }
---
${daemonSetOf(agent, tag)}`
}

export function daemonSetOf(agent: Agent, tag: string): string {
  const { namespace, name } = agent
  return `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ${name}
  namespace: ${namespace}
  annotations: { kubernetes.io/change-cause: 'release ${name} ${tag}' }
spec:
  selector:
    matchLabels: { app: ${name} }
  updateStrategy:
    rollingUpdate: { maxUnavailable: 100% }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      serviceAccountName: ${name}
      terminationGracePeriodSeconds: 1
      containers:
        - name: agent
          image: ${imageOf(tag)}
          command: [${AGENT_FOLDER}/${name}]
          volumeMounts:
            - { name: program, mountPath: ${AGENT_FOLDER}, readOnly: true }
      volumes:
        - { name: program, hostPath: { path: ${AGENT_FOLDER} } }
`
}

/** Runs the learner's program in two Pods, with a free Lease and an empty ledger. The lesson documents what the Pods get. */
import type { Director } from '../../src/grading/index.ts'
import { emptyLedger, ledgerAt } from '../shared/ledger/index.ts'
import { create, kubectl } from '../shared/kubectl.ts'

export const PROGRAM = '/home/learner/controller'
export const LEASE = { namespace: 'default', name: 'controller' } as const
export const LEDGER_NODE = 'cp-1'
export const WORKERS = ['w-1', 'w-2'] as const

/** The lab has neither DNS nor Services, so the Pods get addresses. */
const [API_HOST, API_PORT, LEDGER_HOST] = ['172.30.0.10', '6443', '172.30.0.11']
const FOLDER = '/opt/controller'

const ENVIRONMENT = {
  KUBERNETES_SERVICE_HOST: API_HOST,
  KUBERNETES_SERVICE_PORT: API_PORT,
  LEASE_NAMESPACE: LEASE.namespace,
  LEASE_NAME: LEASE.name,
  LEASE_URL: `https://${API_HOST}:${API_PORT}/apis/coordination.k8s.io/v1/namespaces/${LEASE.namespace}/leases/${LEASE.name}`,
  LEDGER_URL: ledgerAt(LEDGER_HOST),
}

export const podOn = (worker: string): string => worker.replace('w', LEASE.name)

export async function deploy(director: Director): Promise<void> {
  const old = [...WORKERS.map((worker) => `pod/${podOn(worker)}`), `lease/${LEASE.name}`]
  // The Lease is deleted once more, because a program may create it again while it ends.
  for (const objects of [old, old.slice(-1)])
    await kubectl(director, 'delete', ...objects, '--ignore-not-found', '--timeout=30s')
  for (const worker of WORKERS) {
    const install = `'mkdir -p ${FOLDER} && cd ${FOLDER} && cat >new && chmod +x new && mv new program'`
    await director.exec('workstation', ['sh', '-c', `ssh ${worker} ${install} <${PROGRAM}`])
  }
  await emptyLedger(director, LEDGER_NODE)
  const spec = { leaseTransitions: 0 }
  const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: LEASE, spec }
  await create(director, [lease, ...WORKERS.map(podObject)])
}

function podObject(nodeName: string): object {
  const container = {
    name: 'controller',
    image: 'halab.dev/shell:1',
    // Each start gets another identity, so that a restarted process is a new candidate.
    command: ['bash', '-c', `IDENTITY=\${HOSTNAME}_$RANDOM$RANDOM exec ${FOLDER}/program`],
    env: Object.entries(ENVIRONMENT).map(([name, value]) => ({ name, value })),
    volumeMounts: [{ name: 'program', mountPath: FOLDER, readOnly: true }],
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: LEASE.namespace, name: podOn(nodeName), labels: { app: LEASE.name } },
    spec: {
      nodeName,
      serviceAccountName: 'controller',
      terminationGracePeriodSeconds: 1,
      containers: [container],
      volumes: [{ name: 'program', hostPath: { path: FOLDER } }],
    },
  }
}

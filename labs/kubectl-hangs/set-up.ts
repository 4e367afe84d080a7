/** Installs and upgrades the agents, gives the learner the certificate that kubeadm would, and begins the load. */
import type { SetupContext } from '../../src/grading/index.ts'
import { AGENT_FOLDER, programOf } from './agent-program.ts'
import { heldUp } from './bystanders.ts'
import { loadServer } from './load.ts'
import { REQUESTS_PER_POD } from './limits.ts'
import { daemonSetOf, install, kubectl, releaseOf } from './release.ts'
import { AGENTS, CONTROL_PLANES, WORKERS, culpritOf, userOf } from './scene.ts'

const ADMIN_CONF = '/etc/kubernetes/admin.conf'
/** The Pods are replaced node by node, which can take more than a minute on a busy machine. */
const ROLLOUT_MS = 180_000

/** A lab's administrator is in `system:masters`, which Priority and Fairness exempts. That of kubeadm is not. */
const RENEW = `cd "$(mktemp -d)"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -keyout key -out crt \\
  -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key \\
  -subj /O=kubeadm:cluster-admins/CN=kubernetes-admin \\
  -addext basicConstraints=critical,CA:FALSE -addext extendedKeyUsage=clientAuth
kubectl --kubeconfig=${ADMIN_CONF} config set-credentials kubernetes-admin --embed-certs \\
  --client-certificate=crt --client-key=key
rm -r "$PWD"`

export async function setup(lab: SetupContext): Promise<void> {
  await renewAdministrator(lab)
  await installAgents(lab)
  const { namespace, name } = culpritOf(lab.seed)
  for (const server of CONTROL_PLANES)
    await loadServer(lab, server, userOf(namespace, name), REQUESTS_PER_POD * WORKERS.length)
  await lab.until('the first complaint', async () => (await heldUp(lab)).length > 0)
}

async function installAgents(lab: SetupContext): Promise<void> {
  await Promise.all(
    WORKERS.flatMap((worker) =>
      AGENTS.map((agent) =>
        lab.writeFile(worker, `${AGENT_FOLDER}/${agent.name}`, programOf(lab.seed, agent), 0o755),
      ),
    ),
  )
  await install(
    lab,
    AGENTS.map((agent) => releaseOf(lab.seed, agent, agent.previous)),
  )
  // From then on, each DaemonSet has a revision to which it can be rolled back.
  await kubectl(lab, 'wait daemonsets -A --all --for=jsonpath={.status.observedGeneration}=1')
  await install(
    lab,
    AGENTS.map((agent) => daemonSetOf(agent, agent.current)),
  )
  const { namespace, name } = culpritOf(lab.seed)
  const status = `-n ${namespace} rollout status daemonset/${name} --watch=false`
  const isRolledOut = async () => (await kubectl(lab, status)).includes('successfully rolled out')
  await lab.until('the new version of the agents', isRolledOut, ROLLOUT_MS)
  for (const agent of AGENTS) {
    const script = `cd; mkdir -p manifests; cat >manifests/${agent.name}.yaml`
    const input = releaseOf(lab.seed, agent, agent.current)
    await lab.exec('workstation', ['sh', '-c', script], { input })
  }
}

async function renewAdministrator({ exec, readFile, writeFile }: SetupContext): Promise<void> {
  await exec('cp-1', ['bash', '-e'], { input: RENEW })
  const input = await readFile('cp-1', ADMIN_CONF)
  for (const node of CONTROL_PLANES.slice(1)) await writeFile(node, ADMIN_CONF, input)
  await exec('workstation', ['sh', '-c', 'cat >"$KUBECONFIG"'], { input })
}

/** Three mistakes that keep the workers' kubelets from the API server, and leave their Pods running. The seed picks one. */
import { type SetupContext, shuffled } from '../../src/grading/index.ts'
import { HAPROXY_CONFIG, WORKERS } from './scene.ts'

export interface Mistake {
  /** The answers that name its place. */
  readonly names: readonly string[]
  /** For the debriefing. */
  readonly story: string
  make(lab: SetupContext): Promise<void>
}

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf'
const FIREWALL_CONFIG = '/etc/nftables.conf'
/** Has every machine of the lab except the workers, whose addresses begin at 172.30.0.21. */
const TOO_SMALL = '172.30.0.0/28'
const INTENT = "# Only the cluster's own machines may use the API."
/** The rule rejects. If it dropped packets, the recorder would report a cut that the learner has made. */
const FIREWALL = `#!/usr/sbin/nft -f
flush ruleset

table ip filter {
    chain input {
        type filter hook input priority filter; policy accept;
        ${INTENT}
        tcp dport 6443 ip saddr != ${TOO_SMALL} reject with tcp reset
    }
}
`

export const MISTAKES: readonly Mistake[] = [
  {
    names: ['haproxy.cfg', 'haproxy'],
    story: `A new rule in ${HAPROXY_CONFIG} on lb-1 allowed only ${TOO_SMALL}, which does not include the workers.`,
    async make({ readFile, unit, writeFile }) {
      const backend = '    default_backend kube-apiservers\n'
      const rule = `    ${INTENT}\n    tcp-request connection reject unless { src ${TOO_SMALL} }\n`
      const config = await readFile('lb-1', HAPROXY_CONFIG)
      await writeFile('lb-1', HAPROXY_CONFIG, config.replace(backend, rule + backend))
      await unit('lb-1', 'reload', 'haproxy')
    },
  },
  {
    names: ['nftables.conf', 'nftables', 'nft', 'firewall'],
    story: `A new firewall rule in ${FIREWALL_CONFIG} on lb-1 allowed only ${TOO_SMALL}, which does not include the workers.`,
    async make({ exec, writeFile }) {
      await writeFile('lb-1', FIREWALL_CONFIG, FIREWALL)
      await exec('lb-1', ['nft', '-f', FIREWALL_CONFIG])
    },
  },
  {
    names: ['kubelet.conf', 'kubeconfig'],
    story: `${KUBELET_CONF} on both workers got the wrong port, 8443 instead of 6443.`,
    async make({ exec, unit }) {
      for (const worker of WORKERS) {
        await exec(worker, ['sed', '-i', 's/lb:6443/lb:8443/', KUBELET_CONF])
        await unit(worker, 'restart', 'kubelet')
      }
    },
  },
]

export function mistakeOf(seed: number): Mistake {
  return shuffled(seed, 'mistake', MISTAKES)[0]!
}

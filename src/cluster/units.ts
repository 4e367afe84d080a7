/** The nodes' systemd units, for all services that are not static Pods. An administrator can read the unit files. */
import type { NodeSummary } from '../wire/lab.ts'
import { etcdCommand } from './etcd.ts'
import { KUBELET_CONFIG, KUBELET_KUBECONFIG } from './facts.ts'
import type { ClusterSpec } from './spec.ts'

export interface Unit {
  /** Name of the unit, without `.service`. */
  readonly name: string
  readonly file: string
}

/** Folder of all units. Some units would normally be in /usr, but /usr belongs to the host machine and is read-only. */
export const UNIT_FOLDER = '/etc/systemd/system'
export const unitPath = (name: string) => `${UNIT_FOLDER}/${name}.service`

export const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg'
export const KEEPALIVED_CONFIG = '/etc/keepalived/keepalived.conf'

export function unitsOf(node: NodeSummary, { topology, timers = {} }: ClusterSpec): Unit[] {
  switch (node.role) {
    case 'load-balancer':
      return topology.balancers === 1 ? [HAPROXY] : [HAPROXY, KEEPALIVED]
    case 'etcd':
      return [etcdUnit(etcdCommand(node, topology, timers))]
    case 'control-plane':
    case 'worker':
      return [KUBELET]
    case 'workstation':
      return []
  }
}

/**
 * Unit of HAProxy, which runs in master-worker mode, as in Debian's unit. SIGUSR2 reloads the configuration, and the
 * worker ends together with its master. If HAProxy refuses a configuration at the start, it does not start; if it
 * refuses one at a reload, it keeps the present configuration.
 */
const HAPROXY: Unit = {
  name: 'haproxy',
  file: `[Unit]
Description=HAProxy Load Balancer
Documentation=man:haproxy(1)

[Service]
Environment="CONFIG=${HAPROXY_CONFIG}"
ExecStartPre=haproxy -c -f $CONFIG
ExecStart=haproxy -W -db -f $CONFIG
ExecReload=haproxy -c -f $CONFIG
ExecReload=kill -USR2 $MAINPID
KillMode=mixed
Restart=always
SuccessExitStatus=143

[Install]
WantedBy=multi-user.target
`,
}

const KEEPALIVED: Unit = {
  name: 'keepalived',
  file: `[Unit]
Description=Keepalive Daemon (VRRP)
Documentation=man:keepalived(8) man:keepalived.conf(5)

[Service]
# Runs only keepalived's VRRP part, because the IPVS and BFD parts need kernel modules. Without syslog, so that the journal
# has each line once.
ExecStart=keepalived --dont-fork --log-console --no-syslog --vrrp --pid=/run/keepalived.pid --vrrp_pid=/run/keepalived-vrrp.pid --use-file=${KEEPALIVED_CONFIG}
ExecReload=kill -HUP $MAINPID
Restart=always

[Install]
WantedBy=multi-user.target
`,
}

/** Unit of the kubelet, as in kubeadm's package. A comment in the unit explains the only difference. */
const KUBELET: Unit = {
  name: 'kubelet',
  file: `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/

[Service]
# This lab has its own kubelet, which runs outside the node: it has no process here and ignores changes to these flags.
# It reads ${KUBELET_KUBECONFIG} when it starts.
ExecStart=kubelet --kubeconfig=${KUBELET_KUBECONFIG} --config=${KUBELET_CONFIG}
Restart=always
RestartSec=10
StartLimitIntervalSec=0

[Install]
WantedBy=multi-user.target
`,
}

function etcdUnit(command: readonly string[]): Unit {
  return {
    name: 'etcd',
    file: `[Unit]
Description=etcd key-value store
Documentation=https://etcd.io/docs/

[Service]
ExecStart=${command.join(' \\\n  ')}
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
`,
  }
}

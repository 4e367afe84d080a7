import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const HAPROXY = '/etc/haproxy/haproxy.cfg'

export const lab = defineLab({
  id: 'balancer-pair',
  title: 'A second balancer',
  module: 'api-server',
  minutes: 20,
  topology: { controlPlanes: 3, workers: 1, etcd: 'stacked', balancers: 2 },
  setup: leaveTheSecondBare,
  engines: ['namespaces'],
  notOn: { kind: 'kind sets up one load balancer, and this lab has two that share an address' },
  tasks: [
    {
      id: 'forwarding',
      title: 'Let lb-2 forward to all three API servers, as lb-1 does',
      points: 1,
      kind: 'do',
      hints: {
        'forwards-nowhere': [
          'HAProxy is running on lb-2, but its backend contains no servers.',
          'Both balancers serve the same endpoint, so they need the same configuration. Copy the file from lb-1 to lb-2, and reload HAProxy there.',
          'ssh lb-1 cat /etc/haproxy/haproxy.cfg | ssh lb-2 "cat >/etc/haproxy/haproxy.cfg" && ssh lb-2 systemctl reload haproxy',
        ],
        'not-all-servers': [
          'lb-2 forwards to some of the three API servers, but not to all.',
          'Compare the two files: ssh lb-1 cat /etc/haproxy/haproxy.cfg and ssh lb-2 cat /etc/haproxy/haproxy.cfg',
          'ssh lb-1 cat /etc/haproxy/haproxy.cfg | ssh lb-2 "cat >/etc/haproxy/haproxy.cfg" && ssh lb-2 systemctl reload haproxy',
        ],
        settling: [
          'All three servers are in rotation. They must stay in rotation for 2 s.',
          'Wait.',
        ],
        'no-health-check': [
          'A server line needs the word check, or a line default-server with that word above it.',
        ],
        'no-frontend': [
          'The frontend must listen on port 6443, and name the backend with default_backend.',
        ],
        '*': ['Copy haproxy.cfg from lb-1 to lb-2, and reload HAProxy there.'],
      },
    },
    {
      id: 'standby',
      title:
        'Make lb-2 a standby for the shared address, and let exactly one balancer have it for 10 s',
      points: 2,
      kind: 'do',
      hints: {
        'no-keepalived': [
          'Which program on lb-2 would notice that lb-1 is gone?',
          'keepalived needs a configuration on lb-2. Copy that of lb-1, swap the addresses under unicast_src_ip and unicast_peer, and set state BACKUP and a lower priority.',
          'ssh lb-1 cat /etc/keepalived/keepalived.conf | sed -e "s/lb-1/lb-2/; s/MASTER/BACKUP/; s/priority 101/priority 100/; s/172.30.0.8$/X/; s/172.30.0.9$/172.30.0.8/; s/X/172.30.0.9/" | ssh lb-2 "cat >/etc/keepalived/keepalived.conf"; then ssh lb-2 systemctl enable --now keepalived',
        ],
        'stands-by-for-nothing': [
          'keepalived is running on lb-2, but its journal reports a problem.',
          'Look at ssh lb-2 journalctl -u keepalived. Is unicast_src_ip the address of lb-2, and unicast_peer that of lb-1?',
          'On lb-2, set unicast_src_ip 172.30.0.9 and unicast_peer 172.30.0.8. Then run: ssh lb-2 systemctl restart keepalived',
        ],
        'both-claim': [
          "Each balancer believes that the other one is gone, because it does not receive the other one's advertisements.",
          'Both balancers need the same virtual_router_id, and each must name the address of the other one under unicast_peer.',
          'In /etc/keepalived/keepalived.conf on lb-2, set virtual_router_id 51, unicast_src_ip 172.30.0.9 and unicast_peer 172.30.0.8. Then run: ssh lb-2 systemctl restart keepalived',
        ],
        'nobody-claims': [
          'Neither balancer has the address now.',
          'Is keepalived running? Run ssh lb-1 systemctl status keepalived, and the same on lb-2.',
          'ssh lb-1 systemctl start keepalived',
        ],
        settling: [
          'One of the balancers has the address. This must last for 10 s.',
          'A standby takes the address after three missed VRRP advertisements. So if lb-2 does not receive those of lb-1, you will see that only after some seconds.',
          'Wait.',
        ],
        '*': [
          'Run keepalived on lb-2 with the configuration of lb-1, but set state BACKUP and priority 100, and swap the addresses under unicast_src_ip and unicast_peer.',
        ],
      },
    },
    {
      id: 'failover',
      title: 'Lose the balancer that has the address, and let the other one take over',
      points: 2,
      kind: 'do',
      hints: {
        'nothing-lost': [
          'When the first two tasks have passed, power off the balancer that has the address.',
          'The map shows which balancer has the address. So does ssh lb-1 ip -brief address.',
          'lab power-off lb-1',
        ],
        'standby-lost': [
          'You lost the standby. It did not have the address, so nothing had to move.',
          'Bring the standby back, and lose the other balancer.',
          'Run lab power-on lb-2, wait until it is back, then run lab power-off lb-1',
        ],
        'nobody-took-over': [
          'You lost the balancer that had the address, and the other one did not take over.',
          'The second task must pass first. Bring the lost balancer back, and do that task.',
          'Run lab power-on lb-1, do the second task, then run lab power-off lb-1',
        ],
        'endpoint-dead': [
          'The other balancer has taken over the address. To which servers does it forward?',
          'The first task must pass first: a standby without API servers in its backend is of no use.',
          'Run lab power-on lb-1, do the first task, then run lab power-off lb-1',
        ],
        'still-watching': ['The outage of the endpoint is being measured.', 'Wait.'],
        '*': ['Run lab power-off lb-1 when the other two tasks have passed.'],
      },
    },
  ],
})

/** Leaves the second balancer installed but not configured, as if somebody had not finished setting it up. */
async function leaveTheSecondBare(setup: SetupContext): Promise<void> {
  await setup.unit('lb-2', 'stop', 'keepalived')
  await setup.unit('lb-2', 'disable', 'keepalived')
  await setup.exec('lb-2', ['rm', '/etc/keepalived/keepalived.conf'])
  const whole = await setup.readFile('lb-2', HAPROXY)
  await setup.writeFile('lb-2', HAPROXY, whole.replace(/^ +server .*\n/gm, ''))
  await setup.unit('lb-2', 'restart', 'haproxy')
  // Until the new HAProxy answers, the recorder knows only the old one's servers, with which the first task would pass.
  await setup.until('HAProxy on lb-2', async () => {
    const ask = "echo 'show stat' | socat - /var/lib/haproxy/admin.sock"
    return (await setup.exec('lb-2', ['sh', '-c', ask])).stdout.includes('BACKEND')
  })
}

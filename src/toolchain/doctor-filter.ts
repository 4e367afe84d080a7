/** Checks the kernel's packet filter, with rules of the kinds that labs and kube-proxy write. */
import { tryInLab, untriable } from './doctor-kernel.ts'
import { failed, fine, TIMED_OUT, wrong, type Finding } from './finding.ts'
import type { Machine } from './machine.ts'

/** nft ends an error with a line that only marks its place, so only the first line is kept. */
const nft = (...commands: readonly string[]) => [
  ...['sh', '-c', 'said=$(nft "$1" 2>&1) || { printf "%s\\n" "$said" | head -n 1 >&2; exit 1; }'],
  ...['sh', commands.join('; ')],
]

const CUTS = nft(
  'add table bridge halab',
  'add chain bridge halab cut { type filter hook forward priority 0; }',
  'add rule bridge halab cut iifname h0 drop',
)

const SERVICES_BY_NFTABLES = nft(
  'add table ip halab',
  'add chain ip halab out { type nat hook output priority -100; }',
  'add chain ip halab post { type nat hook postrouting priority 100; }',
  'add chain ip halab pass { type filter hook forward priority 0; }',
  'add rule ip halab out fib daddr type local numgen random mod 2 == 0 dnat to 10.0.0.1',
  'add rule ip halab post masquerade fully-random',
  'add rule ip halab pass ct state new reject',
)

const SERVICES_BY_IPTABLES = [
  ...['sh', '-ec'],
  // The older kind of iptables takes a lock in /run, which the probe may not create.
  `export XTABLES_LOCKFILE=/dev/null
iptables -t nat -A OUTPUT -m comment --comment halab -m addrtype --dst-type LOCAL -m statistic --mode random --probability 0.5 -j DNAT --to-destination 10.0.0.1
iptables -t nat -A POSTROUTING -j MASQUERADE --random-fully
iptables -A FORWARD -m conntrack --ctstate NEW -j REJECT`,
]

/** Only a kernel without nftables is a failure, because most labs need neither Services nor cuts between two nodes. */
export async function checkFilter(machine: Machine): Promise<Finding> {
  const problem = await tryInLab(machine, nft('add table inet halab'))
  if (problem !== null)
    return (
      (await untriable(machine, 'nftables')) ??
      failed(
        'nftables does not work in a lab’s network',
        problem,
        'The kernel module nf_tables (or a kernel with it) is needed: sudo modprobe nf_tables',
      )
    )
  const [cuts, services] = await Promise.all([tryInLab(machine, CUTS), tryServices(machine)])
  if ([cuts, services].includes(TIMED_OUT.message)) return wrong(TIMED_OUT.message, TIMED_OUT.hint)
  if (services !== null)
    return fine(
      `Labs with Services do not work, because kube-proxy can write its rules neither with nftables nor with iptables: ${services}`,
      'They need a kernel with NAT and connection tracking: sudo modprobe -a nft_chain_nat nft_nat nft_masq nft_ct nft_reject_ipv4 nft_numgen nft_fib_ipv4',
    )
  if (cuts === null) return fine('Links can be cut, and kube-proxy can write its rules')
  return fine(
    `A node can be disconnected as a whole, but not from single nodes: ${cuts}`,
    'Every lab can be solved without this. Only `lab unplug` with --from or --one-way needs a kernel with nf_tables for bridges, which WSL does not have.',
  )
}

async function tryServices(machine: Machine): Promise<string | null> {
  const problem = await tryInLab(machine, SERVICES_BY_NFTABLES)
  return problem === null || (await tryInLab(machine, SERVICES_BY_IPTABLES)) === null
    ? null
    : problem
}

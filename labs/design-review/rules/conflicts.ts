/** Choices that do not fit together, whatever the company needs. */
import { leftToProvider } from './choices.ts'
import { ON_PROVIDERS, type Rule, ifSelfManaged } from './finding.ts'
import { layoutOf } from './layout.ts'

const notYourChoice: Rule = (design) => {
  const choices = leftToProvider(design).filter((id) => design[id] !== undefined)
  if (choices.length === 0) return null
  return {
    code: 'not-your-choice',
    reason: `A provider that runs the control plane makes these choices itself, so leave them out: ${choices.join(', ')}.`,
    choices: ['control-plane', ...choices],
    ...ON_PROVIDERS,
  }
}

const evenMembers = ifSelfManaged((design) => {
  const { members, majority } = layoutOf(design)
  if (members % 2 === 1) return null
  return {
    code: 'even-members',
    reason: `A majority of ${members} members is ${majority}. They survive no more failures than ${members - 1} would, and there is one more machine that can fail.`,
    choices: ['members'],
    lesson: 'etcd/two-is-worse-than-one',
  }
})

const twoZones = ifSelfManaged((design) => {
  const { members, majority, inLargestZone } = layoutOf(design)
  if (design.zones !== '2' || members === 1) return null
  return {
    code: 'two-zones',
    reason: `With ${members} members in two zones, one zone has ${inLargestZone} of them. If that zone fails, etcd is left with ${members - inLargestZone}, but it needs ${majority} to accept writes.`,
    choices: ['members', 'zones'],
    mistake: 'zones',
    lesson: 'etcd/two-is-worse-than-one',
  }
})

const oneMemberForAll = ifSelfManaged((design) => {
  const { members, controlPlaneNodes } = layoutOf(design)
  if (members > 1 || controlPlaneNodes === 1) return null
  return {
    code: 'one-member-for-all',
    reason: `${controlPlaneNodes} API servers depend on one etcd member. If it fails, none of them can work.`,
    choices: ['members', 'topology'],
    mistake: 'members',
    lesson: 'etcd/external',
  }
})

const noBalancer = ifSelfManaged((design) => {
  const { controlPlaneNodes } = layoutOf(design)
  if (design.balancer !== 'none' || controlPlaneNodes === 1) return null
  return {
    code: 'no-balancer',
    reason: `There are ${controlPlaneNodes} API servers, but a kubeconfig names only one address. Without a balancer, clients do not switch to another server when theirs fails.`,
    choices: ['members', 'balancer'],
    mistake: 'balancer',
    lesson: 'api-server/active-active',
  }
})

const singleBalancer = ifSelfManaged((design) => {
  const { controlPlaneNodes } = layoutOf(design)
  if (design.balancer !== 'single' || controlPlaneNodes === 1) return null
  return {
    code: 'single-balancer',
    reason: `All ${controlPlaneNodes} API servers are behind one balancer. If it fails, they keep running, but users and workers cannot reach them.`,
    choices: ['members', 'balancer'],
    mistake: 'balancer',
    lesson: 'api-server/balancer-pair',
  }
})

const balancersDrift = ifSelfManaged(({ balancer, setup }) => {
  if (balancer !== 'pair' || setup !== 'by-hand') return null
  return {
    code: 'balancers-drift',
    reason:
      'Two load balancers configured from memory soon drift apart. The standby gets no traffic, so you discover a misconfiguration only when it takes over.',
    choices: ['balancer', 'setup'],
    mistake: 'setup',
    lesson: 'api-server/balancer-pair',
  }
})

const timersTooShort = ifSelfManaged(({ timers, workloads }) => {
  if (timers !== 'short') return null
  const isShared = workloads !== 'none'
  const worse = isShared ? ' Workloads on the same nodes make such delays more frequent.' : ''
  return {
    code: 'timers-too-short',
    reason: `A leader exits if it cannot renew its Lease within 2 s. An etcd election or a slow disk can take longer, so healthy leaders would exit.${worse}`,
    choices: isShared ? ['timers', 'workloads'] : ['timers'],
    mistake: 'timers',
    lesson: 'leader-election/broken-election',
  }
})

const unlimitedWorkloads = ifSelfManaged(({ workloads, topology }) => {
  if (workloads !== 'unlimited') return null
  const taken =
    topology === 'stacked'
      ? 'the memory and the disk that etcd and the API server need'
      : 'the memory and the CPU that the API server needs'
  return {
    code: 'unlimited-workloads',
    reason: `A Pod without limits can use up ${taken}. The replicas of one Deployment can do that on all control plane nodes at once.`,
    choices: ['topology', 'workloads'],
    mistake: 'workloads',
    lesson: 'nodes/losing-a-worker',
  }
})

const podsBehindFirewall = ifSelfManaged((design) => {
  if (design['etcd-access'] !== 'firewall' || design.workloads === 'none') return null
  return {
    code: 'pods-behind-firewall',
    reason:
      'The firewall must let the control plane nodes reach etcd, and your Pods run on these nodes. Without client certificates, such a Pod may be able to read every Secret.',
    choices: ['etcd-access', 'workloads'],
    mistake: 'etcd-access',
    lesson: 'etcd/quorum',
  }
})

const failureHidden = ifSelfManaged((design) => {
  if (design.monitoring !== 'outside' || layoutOf(design).spare === 0) return null
  return {
    code: 'failure-hidden',
    reason:
      'From outside, a cluster that has lost one member looks healthy. Without component metrics, the first alert comes when the majority is lost.',
    choices: ['members', 'monitoring'],
    mistake: 'monitoring',
    lesson: 'production/watch-it',
  }
})

export const CONFLICTS: readonly Rule[] = [
  notYourChoice,
  evenMembers,
  twoZones,
  oneMemberForAll,
  noBalancer,
  singleBalancer,
  balancersDrift,
  timersTooShort,
  unlimitedWorkloads,
  podsBehindFirewall,
  failureHidden,
]

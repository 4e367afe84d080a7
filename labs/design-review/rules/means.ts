/** What a company has to build and run a cluster with. */
import { ON_CERTIFICATES, type Requirement, ifSelfManaged } from './finding.ts'
import { layoutOf } from './layout.ts'

export const noOperators: Requirement = {
  words: 'Four developers. None of them has time to operate servers or be on call.',
  check: ifSelfManaged(() => ({
    code: 'no-operators',
    reason:
      'A self-managed control plane needs people to upgrade it, replace members and restore etcd, even at night. This company has none.',
    choices: ['control-plane'],
    lesson: 'etcd/replace-a-member',
  })),
}

/** `workers` of the `total` machines must be able to run applications. Balancers need no machines of their own. */
export function machines(total: number, workers: number): Requirement {
  return {
    words: `At most ${total} machines. The applications must be able to run on ${workers} of them.`,
    check: ifSelfManaged((design) => {
      const { controlPlaneNodes, etcdMachines } = layoutOf(design)
      const shared = design.workloads === 'none' ? 0 : controlPlaneNodes
      const parts = [
        [controlPlaneNodes, 'for the control plane'],
        [etcdMachines, 'for etcd'],
        [Math.max(0, workers - shared), 'for applications only'],
      ] as const
      const needed = parts.reduce((sum, [count]) => sum + count, 0)
      if (needed <= total) return null
      const uses = parts.filter(([count]) => count > 0).map((part) => part.join(' '))
      return {
        code: 'too-many-machines',
        reason: `The company has ${total} machines, and the design needs ${needed}: ${uses.join(', ')}.`,
        choices: ['members', 'topology', 'workloads'],
        lesson: etcdMachines > 0 ? 'etcd/external' : 'etcd/stacked',
      }
    }),
  }
}

export const oneRoom: Requirement = {
  words: 'One server room. If it is lost, the production line has stopped anyway.',
  check({ zones }) {
    if (zones === '1') return null
    return {
      code: 'too-many-zones',
      reason: `The design needs ${zones} zones, and the company has one room. Racks that share a room, its power and its cooling fail together.`,
      choices: ['zones'],
      lesson: 'nodes/spread',
    }
  },
}

/** A network in which one kind of balancer cannot be used. */
function networkWithout(kind: 'pair' | 'service', words: string, reason: string): Requirement {
  const lesson = 'api-server/balancer-pair'
  return {
    words,
    check: ifSelfManaged(({ balancer }) =>
      balancer === kind
        ? { code: 'balancer-unavailable', reason, choices: ['balancer'], lesson }
        : null,
    ),
  }
}

export const cloudNetwork = networkWithout(
  'pair',
  'A cloud region with three zones. The provider offers control planes and load balancers as services.',
  'VRRP announces the virtual IP on the local network, and the networks of most clouds ignore such announcements.',
)

export const plainNetwork = networkWithout(
  'service',
  'One local network with plain switches, and no balancer service.',
  'The company has no balancer service, so the cluster must bring its own balancers.',
)

export const routedNetwork = networkWithout(
  'pair',
  'Each site has its own subnet. The network team offers a balancer service that spans all three.',
  'VRRP moves a virtual IP only within one subnet. Both balancers would have to be at the same site, and would fail with it.',
)

/** The certificates of kubeadm are valid for this long. */
const CERTIFICATE_MONTHS = 12

/** The requirement of a company whose maintenance windows for Kubernetes upgrades are at most `months` apart. */
export function upgrades(months: number, words: string): Requirement {
  return {
    words,
    check: ifSelfManaged(({ certificates }) => {
      if (certificates !== 'upgrades' || months < CERTIFICATE_MONTHS) return null
      return {
        code: 'certificates-expire',
        reason: `Upgrades are up to ${months} months apart, but kubeadm certificates expire after ${CERTIFICATE_MONTHS}.`,
        choices: ['certificates'],
        ...ON_CERTIFICATES,
      }
    }),
  }
}

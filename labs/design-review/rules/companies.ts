/** The three kinds of company. Each has `COMMON_NEEDS`, too. No design suits more than one of them. */
import { type Requirement, fact } from './finding.ts'
import * as means from './means.ts'
import * as needs from './needs.ts'

/** Also the ID of the company's task in the lab. */
export type CompanyId = 'shop' | 'factory' | 'payments'

export interface Company {
  readonly id: CompanyId
  /** As in a sentence: "a design for the factory". */
  readonly name: string
  readonly needs: readonly Requirement[]
  readonly means: readonly Requirement[]
}

const losesADayAtMost = fact('A restore may lose up to one day of changes to the cluster.')

export const COMPANIES: Readonly<Record<CompanyId, Company>> = {
  shop: {
    id: 'shop',
    name: 'the online shop',
    needs: [needs.survivesZoneLoss, losesADayAtMost, needs.copiedQuickly],
    means: [means.noOperators, means.cloudNetwork, means.machines(6, 3)],
  },
  factory: {
    id: 'factory',
    name: 'the factory',
    needs: [needs.worksOffline, losesADayAtMost, needs.replaceableByAnyone],
    means: [
      fact('Two administrators who know Linux and Kubernetes, and take turns on call.'),
      means.oneRoom,
      means.machines(4, 3),
      means.plainNetwork,
      means.upgrades(
        14,
        'Kubernetes is upgraded only during the yearly shutdown, which can be two months late. Individual nodes can be restarted at any time.',
      ),
    ],
  },
  payments: {
    id: 'payments',
    name: 'the payment service',
    needs: [
      needs.keepsItsKeys,
      needs.survivesZoneLoss,
      needs.reserveInMaintenance,
      needs.quickFailover,
      needs.losesAnHourAtMost,
      needs.isolatedControlPlane,
      needs.changesReviewed,
    ],
    means: [
      fact('A platform team that is on call around the clock.'),
      fact(
        'Two large data centres, and a few racks at a third site. All are less than 2 ms apart.',
      ),
      means.routedNetwork,
      means.machines(20, 12),
      means.upgrades(4, 'Kubernetes is upgraded every four months.'),
    ],
  },
}

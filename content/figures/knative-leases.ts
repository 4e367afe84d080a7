import { type Figure, machine, structure } from '../../src/site/figures/index.ts'

const reconcilers = ['service', 'configuration', 'revision', 'route', '5 more']
const controller = (name: string, state: 'leads' | 'standby') =>
  machine(
    name,
    reconcilers.map((reconciler) => ({ name: reconciler, state })),
  )

export const figure: Figure = structure({
  title: "Knative's controller holds one Lease per reconciler",
  about:
    'The controller runs nine reconcilers, including those for Services, Configurations, Revisions and Routes. Each has its own Lease. The active controller Pod renews all nine, and a standby Pod polls each of them.',
  rows: [
    [
      controller('active Pod', 'leads'),
      machine('Leases', reconcilers),
      controller('standby Pod', 'standby'),
    ],
  ],
  links: reconcilers.flatMap((name) => [
    { from: `active Pod/${name}`, to: `Leases/${name}`, tone: 'lead' as const },
    { from: `standby Pod/${name}`, to: `Leases/${name}`, tone: 'idle' as const },
  ]),
  result: { words: 'The holder renews each Lease. The standby polls each Lease.', tone: 'plain' },
})

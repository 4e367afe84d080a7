/** The commands of kubeadm's official pages and of crictl's documentation, in the order in which people type them. */
import type { Walk } from '../step.ts'
import { certificatesWalk } from './certificates.ts'
import { crictlWalk } from './crictl.ts'
import { externalCaWalk } from './external-ca.ts'
import { externalEtcdWalk } from './external-etcd.ts'
import { stackedWalk } from './stacked.ts'
import { upgradeWalk } from './upgrade.ts'

export const WALKS: readonly Walk[] = [
  crictlWalk,
  stackedWalk,
  externalEtcdWalk,
  certificatesWalk,
  externalCaWalk,
  upgradeWalk,
]

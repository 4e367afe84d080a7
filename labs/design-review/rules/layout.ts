/** The numbers that follow from a self-managed design. Members are spread over the zones as evenly as possible. */
import type { SelfManaged } from './choices.ts'

/** kubeadm's guide for external etcd asks for three control plane nodes. */
const NODES_WITH_EXTERNAL_ETCD = 3

export interface Layout {
  readonly members: number
  readonly majority: number
  /** How many members can be lost while etcd still accepts writes. */
  readonly spare: number
  readonly inLargestZone: number
  /** Each of them runs an API server. */
  readonly controlPlaneNodes: number
  /** Machines that run nothing but etcd. */
  readonly etcdMachines: number
}

export function layoutOf(design: SelfManaged): Layout {
  const members = Number(design.members)
  const majority = Math.floor(members / 2) + 1
  const isStacked = design.topology === 'stacked'
  return {
    members,
    majority,
    spare: members - majority,
    inLargestZone: Math.ceil(members / Number(design.zones)),
    controlPlaneNodes: isStacked ? members : NODES_WITH_EXTERNAL_ETCD,
    etcdMachines: isStacked ? 0 : members,
  }
}

/** Describes a possible choice: its cost and the failures that it survives. All functions are pure. */
import { counted } from '../../lib/words.ts'
import {
  type Choice,
  CHOICE_TIMERS,
  DEFAULT_CHOICE,
  memoryBytesOf,
  survivalOf,
} from '../../wire/playground/index.ts'

export const memoryWords = (choice: Choice): string =>
  `about ${(memoryBytesOf(choice) / 1e9).toFixed(1)} GB`

interface Loss {
  readonly what: string
  /** How many may fail at the same time. */
  readonly may: number
  readonly of: number
}

export function lossesOf(choice: Choice): readonly Loss[] {
  const { controlPlanes, members, balancers, zone } = survivalOf(choice)
  return [
    { what: 'control planes', may: controlPlanes, of: choice.controlPlanes },
    { what: 'etcd members', may: members, of: choice.members },
    { what: 'load balancers', may: balancers, of: choice.balancers },
    { what: 'zones', may: Number(zone.survives), of: choice.zones },
  ]
}

export function survivalWords(choice: Choice): string {
  const { quorum, zone } = survivalOf(choice)
  return `etcd needs ${counted(quorum, 'member')} for a write. ${zone.why}`
}

/** What the closed group of timers says about itself. */
export function timersWords(choice: Choice): string {
  const { length } = CHOICE_TIMERS.filter(([field]) => choice[field] !== DEFAULT_CHOICE[field])
  return length === 0 ? 'Kubernetes’ defaults' : `${length} changed`
}

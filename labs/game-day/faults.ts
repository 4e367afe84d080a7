/** Carries out the faults of a game: chooses a node, breaks it, and keeps it broken for a while. */
import { type Director, etcdLeaderAt, nodePower, shuffled } from '../../src/grading/index.ts'
import { FAULT_HOLDS_MS } from './limits.ts'
import { BALANCERS, CONTROL_PLANES, WORKERS } from './rules.ts'
import { type FaultKind, onlyServerOf } from './schedule.ts'

interface Fault {
  /** The nodes that the fault may hit. Of those that have power, it hits the one with the highest `weight`. */
  readonly nodes: (director: Director) => readonly string[]
  readonly weight?: (director: Director, node: string) => number
  readonly how: 'power-off' | 'freeze' | 'unplug' | 'wipe'
  /** What happens, after the node's name. */
  readonly words: string
}

const FAULTS: Readonly<Record<FaultKind, Fault>> = {
  'worker-off': { nodes: () => WORKERS, weight: podsOn, how: 'power-off', words: 'loses power' },
  'worker-cut': { nodes: () => WORKERS, weight: podsOn, how: 'unplug', words: 'is disconnected' },
  'balancer-off': { nodes: () => BALANCERS, weight: holds, how: 'power-off', words: 'loses power' },
  'disk-lost': {
    nodes: ({ seed }) => CONTROL_PLANES.filter((node) => node !== onlyServerOf(seed)),
    how: 'wipe',
    words: 'loses the disk with its etcd data',
  },
  'server-frozen': { nodes: ({ seed }) => [onlyServerOf(seed)], how: 'freeze', words: 'freezes' },
  'leader-cut': {
    nodes: () => CONTROL_PLANES,
    weight: leads,
    how: 'unplug',
    words: 'is disconnected',
  },
  'control-plane-off': { nodes: () => CONTROL_PLANES, how: 'power-off', words: 'loses power' },
}

const HEALS = { freeze: 'thaw', unplug: 'plug' } as const

/** Plays one fault. Resolves when it has healed, or when the learner can repair it. `salt` decides among equal nodes. */
export async function playFault(director: Director, kind: FaultKind, salt: string): Promise<void> {
  const { nodes, weight = () => 0, how, words } = FAULTS[kind]
  const [node] = shuffled(director.seed, salt, nodes(director))
    .filter((each) => nodePower(director.history, each).holding.at(-1)?.to === Infinity)
    .sort((a, b) => weight(director, b) - weight(director, a))
  // All nodes of this kind are off already, so there is nothing left to break.
  if (node === undefined) return
  director.note('fault', `${node} ${words}`, { kind, node })
  if (how === 'wipe') {
    await tolerated(director.exec(node, ['rm', '-rf', '/var/lib/etcd/member']))
    await tolerated(director.fault({ fault: 'kill', target: `${node}/etcd` }))
    director.note('repair', `The etcd member on ${node} needs you`, { kind, node })
    return
  }
  await hold(director, how, node)
  if (how === 'power-off') director.note('repair', `${node} can be powered on`, { kind, node })
  else await tolerated(director.fault({ fault: HEALS[how], target: node }))
}

/** Injects a fault, and injects it again if it is undone too early. */
async function hold(
  director: Director,
  fault: 'power-off' | 'freeze' | 'unplug',
  target: string,
): Promise<void> {
  const end = director.elapsed() + FAULT_HOLDS_MS
  await tolerated(director.fault({ fault, target }))
  await director.until('the end of the fault', async () => {
    if (director.elapsed() >= end) return true
    const last = director.history
      .faults()
      .findLast((each) => each.fault === fault && each.target === target && !each.seen)
    if (last?.phase === 'end') {
      await director.fault({ fault, target })
      director.note('again', `${target} is still broken, and has failed again`)
    }
    return false
  })
}

/**
 * Waits for an action that the learner may have made impossible, for example by powering the node off first. The game
 * then continues. After a reset it does not, because the director's next call throws, too.
 */
async function tolerated(action: Promise<unknown>): Promise<void> {
  await action.catch(() => undefined)
}

function podsOn({ history }: Director, node: string): number {
  const pods = history.pods({ namespace: 'default', node })
  return pods.filter(({ ready, deletingMs }) => ready && deletingMs === null).length
}

function holds({ history }: Director, node: string): number {
  return Number(history.claims().findLast((claim) => claim.node === node)?.held ?? false)
}

function leads({ history, now }: Director, node: string): number {
  // Look back a little, because the newest answers of the members have not arrived yet.
  const found = etcdLeaderAt(history, now() - 2_000)
  return Number(found.seen === 'yes' && found.value.leader === node)
}

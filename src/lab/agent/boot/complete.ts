/** The part of a boot between a usable lab and its set-up. */
import { isClaimed } from '../../engines/claimed.ts'
import { paths } from '../../engines/namespaces/paths.ts'
import type { RunFile } from '../../engines/runs.ts'
import { pause } from '../../../lib/polling.ts'
import { type Topology, WAITING_STAGE } from '../../../wire/lab.ts'
import { LIMITS } from '../limits.ts'
import { type AddonsOptions, installAddons } from './addons/index.ts'
import { refuseServices } from './no-services.ts'
import { untilAddressSettled, untilReady } from './ready.ts'

/**
 * Resolves when the whole cluster is healthy and its addons work. If the learner builds the cluster, there is nothing
 * to wait for.
 */
export async function completeBoot(options: AddonsOptions, topology: Topology): Promise<void> {
  const { booted, signal, stage } = options
  if (booted.learnerBuilds) return
  const addons = installAddons(options)
  addons.catch(() => undefined)
  await booted.complete
  await untilReady(booted, topology, signal)
  await untilAddressSettled(booted, signal)
  await addons
  await refuseServices(booted, options.addons)
  stage('setup')
}

/** Resolves when the set-up may begin. Only a lab that has booted ahead waits, and not again after a reset. */
export async function untilClaimed(
  run: RunFile,
  stage: AddonsOptions['stage'],
  signal: AbortSignal,
): Promise<void> {
  if (!run.waitsForClaim || isClaimed(paths.run)) return
  stage(WAITING_STAGE)
  while (!isClaimed(paths.run)) await pause(LIMITS.lateBootPollMs, signal)
  stage('setup')
}

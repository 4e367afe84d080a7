/** Runs the lessons and the whole author gate of the labs in HALAB_TEST_LABS, which run.ts has chosen. */
import { join } from 'node:path'
import { execa } from 'execa'
import { expect, test } from 'vitest'
import { checkoutDir } from '../../src/lib/paths.ts'

/** The gate of the longest lab has more than a dozen trials, each after a reset of the cluster. */
const LAB_MS = 90 * 60_000

const labs = process.env['HALAB_TEST_LABS']?.split(' ').filter(Boolean) ?? []
const runs = labs.flatMap((lab) => ['lessons', 'verify'].map((command) => [command, lab]))

test.for(runs)('halab %s %s', { timeout: LAB_MS }, async (words, { signal }) => {
  const argv = [...words, '--engine', 'kind', '--jobs', '1']
  const how = { all: true, reject: false, cancelSignal: signal, killSignal: 'SIGINT' } as const
  const { exitCode, all } = await execa(join(checkoutDir, 'halab'), argv, how)
  expect(exitCode, all).toBe(0)
})

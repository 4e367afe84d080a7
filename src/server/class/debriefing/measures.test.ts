/** The measured times and their timelines, on the stored trials of each lab. */
import { expect, test } from 'vitest'
import { loadLab } from '../../../grading/labs/load.ts'
import { playTape } from '../../../grading/tape/play.ts'
import { checkoutDir } from '../../../lib/paths.ts'
import { MEASURED_LABS, measuresOf, timeIn } from './measures.ts'
import { logOf, storedLines, storedTape, timesIn } from './testing.ts'

test.each(MEASURED_LABS)('%s: today’s grader states the times, as in theory', async (lab) => {
  const { verdicts } = await playTape(await loadLab(checkoutDir, lab), storedTape(lab, 'solution'))
  for (const [task, measures] of Map.groupBy(measuresOf(lab), ({ task }) => task)) {
    const passed = verdicts.find(({ id, status }) => id === task && status === 'pass')
    const fits = measures.flatMap((measure) => {
      const time = timeIn(measure, passed?.message ?? '')
      return time ? [measure.theory.from <= time.seconds && time.seconds <= measure.theory.to] : []
    })
    expect(fits, passed?.message).toEqual([true])
  }
})

test('signals that were sent by hand are found, although no fault was recorded', async () => {
  const lines = storedLines('failover-timing', 'right/signals-on-the-nodes')
  expect(lines.filter(({ kind }) => kind === 'fault')).toEqual([])
  const found = await timesIn('failover-timing', logOf(lines))
  expect(found).toHaveLength(3)
  for (const { measure, time, cut } of found) {
    const { faultMs = NaN, lines: shown = [] } = cut?.clip ?? {}
    const taken = shown.find((line) => line.kind === 'lease' && line.ms > faultMs && line.holder)
    expect(((taken?.ms ?? NaN) - faultMs) / 1000, measure.id).toBeCloseTo(time.seconds, 0)
  }
})

test('a timeline has no name that a learner can choose, and no time of day', async () => {
  const named = storedLines('failover-timing', 'solution').flatMap((line) => [
    {
      ...line,
      note: 'ann',
      ...('holder' in line && line.holder && { holder: `${line.holder}ann` }),
    },
    { ...line, name: 'ann', target: 'ann', member: 'ann', node: 'ann', source: 'ann' },
    { ...line, holder: 'ann', reason: 'ann', leader: 'ann', servedBy: 'ann', ms: line.ms + 1 },
  ])
  const found = await timesIn('failover-timing', logOf(named))
  const text = JSON.stringify(found.map(({ cut }) => cut?.clip))
  expect(text).toContain('"holder":"cp-1_')
  expect(text).toContain('"holder":"other_')
  expect(text).not.toMatch(/ann|20\d\d-/)
})

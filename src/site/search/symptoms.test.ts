import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkoutDir } from '../../lib/paths.ts'
import { findSymptoms, symptomsIn } from './symptoms.ts'

const runbook = readFileSync(join(checkoutDir, 'content/production/runbook.mdx'), 'utf8')
const symptoms = symptomsIn(runbook).map((symptom) => ({ ...symptom, url: '' }))
const found = (query: string): string[] => findSymptoms(query, symptoms).map(({ title }) => title)

test('every entry has messages and its five parts, and names no incident', () => {
  const entries = runbook.split(/^### /m).slice(1)
  expect(symptoms).toHaveLength(entries.length)
  for (const entry of entries) {
    const parts = entry.match(/(?<=^- \*\*)[^:]+/gm)
    expect(parts, entry).toEqual(['Likely causes', 'Check', 'Fix', 'Makes it worse', 'Lab'])
  }
  expect(new Set(runbook.match(/\[[^\]]*\]\(\/incidents\/[^)]*\)/g))).toEqual(
    new Set(['[the incidents](/incidents/shrinking-shop/)']),
  )
})

test('each message finds its entry, whatever fills its gaps and surrounds it', () => {
  const messages = symptoms.flatMap(({ title, messages }) =>
    messages.map((text) => ({ title, text })),
  )
  const noise = fc.oneof(
    fc.ipV4(),
    fc.uuid(),
    fc.constant('check_apiserver'),
    fc.date({ noInvalidDate: true }).map((date) => date.toISOString()),
  )
  fc.assert(
    fc.property(noise, noise, (before, gap) => {
      const lost = messages.filter(
        ({ title, text }) => !found(`${before} ${text.replaceAll('…', gap)}`).includes(title),
      )
      expect(lost).toEqual([])
    }),
    { numRuns: 5 },
  )
})

test('the most specific part of a nested error comes first', () => {
  const error =
    'failed calling webhook "a.example": Post "https://a.svc:443/": dial tcp 10.1.2.3:443: connect: connection refused'
  expect(found(`Internal error occurred: ${error}`)[0]).toBe('failed calling webhook')
})

test.each(['', 'the', 'mirror Pod', 'how do I grade homework'])('%j finds no entry', (query) => {
  expect(found(query)).toEqual([])
})

test('any text of any length gives at most three entries', () => {
  fc.assert(fc.property(fc.string({ unit: 'binary' }), (query) => found(query).length <= 3))
  expect(found(`${'x '.repeat(1e6)} leader election lost`)).toEqual([])
})

import type { Evidence } from '../../../wire/lab/evidence.ts'
import { type Io, paint } from '../../output/io.ts'

/** Formats one line of evidence for people: seconds since `up`, the kind, then the other fields. */
export function renderEvidence(line: Evidence, io: Io): string {
  const { n, at: _at, ms, epoch: _epoch, kind, ...fields } = line
  const text = Object.entries(fields)
    .map(([name, value]) => `${name}=${fieldText(value)}`)
    .join(' ')
  const head = `${String(n).padStart(5)} ${(ms / 1000).toFixed(3).padStart(9)}s`
  return `${head} ${paint(io.stdout, 'bold', kind.padEnd(10))} ${text}`
}

function fieldText(value: unknown): string {
  if (typeof value === 'string') return /^[^\s"=]+$/.test(value) ? value : JSON.stringify(value)
  return JSON.stringify(value)
}

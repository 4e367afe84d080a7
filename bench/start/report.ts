/** Prints the results of the benchmark `start` beside their budgets, and writes them to bench/results.json. */
import { writeFile } from 'node:fs/promises'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { duration } from '../../src/lib/duration.ts'
import { checkoutDir } from '../../src/lib/paths.ts'
import { printTable } from '../print-table.ts'
import { median } from '../quantile.ts'
import { megabytes, percent } from '../units.ts'
import type { AtRest, LabAtRest, Program } from './at-rest.ts'

/** `usable` and `ready` are multiples of kwokctl's time. `bytes` holds for a lab in a class. */
const BUDGET = { usable: 1.3, ready: 2.3, bytes: 950e6, cores: 0.25, ownCores: 0.08 }
/** Programs with less memory share one row. */
const LISTED_FROM_BYTES = 5e6

/** The times of one run, in ms. */
export interface Sample {
  readonly kwokctl: number
  readonly usable: number
  readonly ready: number
}

interface BothAtRest {
  readonly lab: LabAtRest
  readonly kwokctl: AtRest
}

export async function report(samples: readonly Sample[], atRest?: BothAtRest) {
  const ms = (what: keyof Sample) => median(samples.map((sample) => sample[what]))
  const ratio = (what: keyof Sample) => median(samples.map((each) => each[what] / each.kwokctl))
  const results = {
    machine: { cpus: cpus().length, model: cpus()[0]?.model },
    runs: samples,
    medianMs: { kwokctl: ms('kwokctl'), usable: ms('usable'), ready: ms('ready') },
    ratio: { usable: ratio('usable'), ready: ratio('ready') },
    cost: atRest && { memoryBytes: bytesOf(atRest.lab.programs), idleCpu: atRest.lab.cores },
    atRest,
  }
  await writeFile(join(checkoutDir, 'bench/results.json'), JSON.stringify(results, null, 2) + '\n')

  const time = (what: 'usable' | 'ready') => [
    `${what} after`,
    `${duration(ms(what))}, ${ratio(what).toFixed(2)} × kwokctl`,
    duration(ms('kwokctl')),
    ...judged(ratio(what), BUDGET[what], (times) => `${times} ×`),
  ]
  printTable(
    ['what', 'halab, three members', 'kwokctl, one member', 'budget', 'met'],
    time('usable'),
    time('ready'),
    ...(atRest ? costRows(atRest) : []),
  )
  if (!atRest) return
  console.log()
  printPrograms(atRest.lab.programs, atRest.kwokctl.programs)
}

function costRows({ lab, kwokctl: peer }: BothAtRest): string[][] {
  const cpu = (what: string, cores: number, budget: number, ofPeer = '') => [
    ...[what, percent(cores), ofPeer],
    ...judged(cores, budget, percent),
  ]
  const memoryBytes = bytesOf(lab.programs)
  return [
    [
      'memory of all processes (PSS), as in a class',
      `${megabytes(memoryBytes)} (${Math.round(memoryBytes / 2 ** 20)} MiB)`,
      megabytes(bytesOf(peer.programs)),
      ...judged(memoryBytes, BUDGET.bytes, megabytes),
    ],
    ['files of the nodes, also in memory', megabytes(lab.filesBytes), '', '', ''],
    cpu('CPU at rest, of one core', lab.cores, BUDGET.cores, percent(peer.cores)),
    cpu("of that, halab's own work", lab.ownCores, BUDGET.ownCores),
    ['CPU with a page open, at the full rate', percent(lab.watchedCores), '', '', ''],
  ]
}

function judged(value: number, budget: number, show: (value: number) => string): string[] {
  return [`≤ ${show(budget)}`, value <= budget ? 'yes' : 'no']
}

function printPrograms(...clusters: readonly (readonly Program[])[]): void {
  const large = clusters.flat().filter(({ bytes }) => bytes >= LISTED_FROM_BYTES)
  const listed = new Set(large.map(({ name }) => name))
  const row = (label: string, belongs: (program: Program) => boolean) => [
    label,
    ...clusters.flatMap((programs) => {
      const own = programs.filter(belongs)
      const processes = own.reduce((sum, each) => sum + each.processes, 0)
      return processes === 0 ? ['', ''] : [megabytes(bytesOf(own)), String(processes)]
    }),
  ]
  printTable(
    ['memory by program (PSS)', 'halab', 'processes', 'kwokctl', 'processes'],
    ...[...listed].map((each) => row(each, ({ name }) => name === each)),
    row('others', ({ name }) => !listed.has(name)),
  )
}

const bytesOf = (programs: readonly Program[]) =>
  programs.reduce((sum, { bytes }) => sum + bytes, 0)

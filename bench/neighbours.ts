/**
 * Measures what one lab notices of another one whose learner starts processes without end and fills the disk: the time
 * from a key to its echo in a terminal, before and during this.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { echoes } from './learner.ts'
import { ownLabs } from './own-labs.ts'
import { printTable } from './print-table.ts'
import { quantile } from './quantile.ts'
import { startInClass } from './start-in-class.ts'

const LAB = 'single-control-plane'
/**
 * How many busy processes the noisy lab starts, and how many mebibytes it writes. Both have an end, because this
 * machine may have other users.
 */
const PROCESSES = Number(process.env['BENCH_PROCESSES'] ?? 200)
const MEBIBYTES = 3000
/** Each busy process ends by itself after this time. */
const NOISE_SECONDS = 20
/**
 * `session`: how each busy process is started. The kernel shares the processors between sessions, so processes with
 * sessions of their own are the harder case.
 */
const noise = (session: '' | 'setsid') => `
timeout ${NOISE_SECONDS} head -c ${MEBIBYTES}M /dev/zero >/var/filler &
n=0
while [ $n -lt ${PROCESSES} ]; do
  ${session} timeout --signal=KILL ${NOISE_SECONDS} sh -c 'while :; do :; done' &
  n=$((n + 1))
done
wait
rm -f /var/filler`

await using labs = await ownLabs()
Object.assign(process.env, labs.env)
const agent = await startInClass(LAB, 'quiet')
await startInClass(LAB, 'noisy')
const rows: string[][] = [row('nothing', await echoes(agent))]
for (const session of ['', 'setsid'] as const) {
  const cases = { '': 'processes in one session', setsid: 'each process in its own session' }
  const over = labs
    .halab('exec', 'noisy', 'cp-1', '--', 'sh', '-c', noise(session))
    .catch(() => undefined)
  await delay(3000)
  rows.push(row(cases[session], await echoes(agent)))
  await over
}
printTable(['in the noisy lab', 'median of the echo in the other lab', 'p95'], ...rows)

function row(name: string, times: readonly number[]): string[] {
  return [name, ...[0.5, 0.95].map((share) => `${quantile(times, share).toFixed(1)} ms`)]
}

/**
 * Measures what a class costs its server: 60 simulated learners, each with a lab that sends new results every second and
 * a terminal in use. Three pages show the class: the instructor's, a helper's and the projector's, which opens the
 * debriefing when the measurement begins. A second server without a class shows what an empty one costs at the same time.
 * Budgets: 10 % of a core, and a second from a verdict to the class view.
 *
 *   npm run bench -- class [--seats 60 --seconds 30 --profile FOLDER]     profile: writes a CPU profile of the server
 *   npm run bench -- class --labs 10       real labs instead, started in advance; see `class-labs.ts`
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { startFakeLab } from '../src/server/testing/fake-lab.ts'
import { prepareServer, startServerProcess } from '../src/server/testing/server-process.ts'
import { fillClass, joinAsHelper, logIn } from '../src/server/testing/visitor.ts'
import { printTable } from './print-table.ts'
import { cpuSeconds } from './process-tree.ts'
import { quantile } from './quantile.ts'
import { showDebriefing, startArchives } from './class-debriefing.ts'
import { measureLabs } from './class-labs.ts'
import { openPages, startVerdicts, watchClass } from './class-seats.ts'

/** Time in which pages connect, and Node compiles the code that is used most. */
const SETTLE_MS = 5_000

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '1' },
    seats: { type: 'string', default: '60' },
    seconds: { type: 'string', default: '30' },
    profile: { type: 'string' },
    labs: { type: 'string' },
  },
})
for (let run = 1; run <= Number(values.runs); run += 1) {
  if (values.labs === undefined) await measureSeats(Number(values.seats), Number(values.seconds))
  else await measureLabs(Number(values.labs))
}

async function measureSeats(seats: number, seconds: number): Promise<void> {
  await using stack = new AsyncDisposableStack()
  const folder = await mkdtemp(join(tmpdir(), 'hb-'))
  stack.defer(() => rm(folder, { recursive: true, force: true }))
  const start = async (name: string, count: number, nodeOptions?: readonly string[]) => {
    const labsFolder = await prepareServer(join(folder, name))
    const labs = await Promise.all(
      Array.from({ length: count }, (_, n) =>
        startFakeLab(labsFolder, `lab-${String(n + 1).padStart(3, '0')}`),
      ),
    )
    for (const lab of labs) stack.use(lab)
    // A server finds the archives of runs through this variable.
    process.env['HALAB_STATE'] = join(folder, name, 'state')
    const server = await startServerProcess(join(folder, name), 0, nodeOptions)
    stack.defer(() => server.stop())
    return { server, labs }
  }
  const { profile } = values
  const profiling = profile === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${profile}`]
  const { server, labs } = await start('class', seats, profiling)
  const { server: empty } = await start('empty', 0)

  const owner = await logIn(server.origin, server.token)
  const learners = await fillClass(owner, seats)
  for (const learner of learners) stack.use(await openPages(learner))
  stack.use(await startArchives(join(folder, 'class', 'state'), learners))
  const verdicts = await startVerdicts(labs)
  stack.use(verdicts)
  // The instructor's page and the projector belong to the same person.
  for (const staff of [owner, owner, await joinAsHelper(owner)])
    stack.use(watchClass(staff, verdicts))

  await delay(SETTLE_MS)
  verdicts.forget()
  const cpu = () => Promise.all([server, empty].map(({ pid }) => cpuSeconds([pid])))
  const [began, before] = [performance.now(), await cpu()]
  const debriefingMs = await showDebriefing(owner, seats, seconds * 1000)
  const [after, took] = [await cpu(), (performance.now() - began) / 1000]
  const percent = (n: number) =>
    `${((100 * ((after[n] ?? 0) - (before[n] ?? 0))) / took).toFixed(1)} %`
  const { arrivedMs, missing } = await verdicts.finish()
  const ms = (share: number) => `${Math.round(quantile(arrivedMs, share))} ms`
  printTable(
    [
      'seats',
      'CPU',
      'CPU of an empty server',
      'verdicts',
      'to the class view (p50)',
      '(p95)',
      'lost',
      'debriefing (first)',
      '(p50)',
    ],
    [
      String(seats),
      percent(0),
      percent(1),
      String(arrivedMs.length),
      ms(0.5),
      ms(0.95),
      String(missing),
      ...[debriefingMs[0] ?? 0, quantile(debriefingMs, 0.5)].map(
        (each) => `${Math.round(each)} ms`,
      ),
    ],
  )
}

import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Power } from '../engines/types.ts'
import { checkoutDir } from '../../lib/paths.ts'
import type { BootedCluster } from './boot/boot.ts'
import { booterOf, type BootRequest } from './boot/by-engine.ts'
import type { FilesMaker } from './boot/cluster-files.ts'
import type { Lab } from './lab.ts'
import type { Recorder } from './recorder/index.ts'

const NOTHING = { async [Symbol.asyncDispose]() {} }
const NO_FILES: FilesMaker = { ...NOTHING, make: () => Promise.reject(new Error('not needed')) }

vi.mock(import('./boot/by-engine.ts'), async (original) => {
  return { ...(await original()), booterOf: vi.fn<typeof booterOf>() }
})
vi.mock(import('./boot/cluster-files.ts'), () => ({ beginFiles: () => NO_FILES }))
vi.mock(import('./boot/ready.ts'), async (original) => {
  return { ...(await original()), untilUsable: async () => {}, untilReady: async () => {} }
})
vi.mock(import('./pause-cluster.ts'), () => {
  return { pauseCluster: async () => ({ pageOut() {}, resume: async () => {} }) }
})
vi.mock(import('./recorder/index.ts'), () => {
  return { startRecorder: () => ({ ...NOTHING, held: () => [] }) as unknown as Recorder }
})

/** The machine cp-2 of each boot, and what the engine calls when something happens to it. */
let machines: Machine[]
interface Machine extends Pick<BootRequest, 'io' | 'changePower'> {
  power: Power
  /** Called when the machine loses its power. */
  atPowerOff?: () => void
}
let lab: Lab
let folder: string

/** Opens a lab on an engine whose clusters boot immediately, because they have only one machine, which runs nothing. */
beforeEach(async () => {
  machines = []
  vi.mocked(booterOf).mockReturnValue({
    keep: async () => undefined,
    async boot({ io, changePower }) {
      const machine: Machine = { io, changePower, power: 'on' }
      machines.push(machine)
      // This must not be recorded as a fault, because nobody can use the machines yet.
      io.ended('w-1')
      const node = Object.assign(machine, {
        name: 'cp-2',
        components: () => [],
        onPower: () => undefined,
        powerOn: async () => void (machine.power = 'on'),
        async powerOff() {
          machine.power = 'off'
          machine.atPowerOff?.()
        },
      })
      const cluster = { nodes: new Map([['cp-2', node]]), memoryBytes: async () => 0 }
      const booted = { ...NOTHING, cluster, brings: ['kube-proxy'], complete: Promise.resolve() }
      return booted as unknown as BootedCluster
    },
  })
  folder = await mkdtemp(join(tmpdir(), 'hl-reboot-'))
  await Promise.all(['run', 'archive'].map((name) => mkdir(join(folder, name))))
  await symlink(checkoutDir, join(folder, 'app'))
  vi.stubEnv('HALAB_L_BASE', folder)
  vi.resetModules()
  const { openLab } = await import('./open-lab.ts')
  const run = { name: 'mine', lab: 'tour', engine: 'kind', seed: 1, goldenKey: '' } as const
  const began = { startedAt: new Date().toISOString(), beganNs: String(process.hrtime.bigint()) }
  lab = await openLab({ ...run, ...began }, NO_FILES)
  await isReady()
  onTestFinished(async () => {
    await lab.end()
    await rm(folder, { recursive: true })
  })
  // The first import of the lab takes longer than the ten seconds that a hook usually has, if the machine is busy.
}, 60_000)

const isReady = () => vi.waitFor(() => expect(lab.summary().state).toBe('ready'), 10_000)

async function faults() {
  const lines = []
  for await (const line of lab.log.read()) if (line.kind === 'fault') lines.push(line)
  return lines.map(({ fault, target, phase, by }) => `${fault} ${target} ${phase} by ${by}`)
}

function shutDown(boot: number) {
  const machine = machines[boot]
  if (!machine) throw new Error(`there was no boot ${boot}`)
  machine.io.ended('cp-2')
  machine.power = 'off'
  return machine
}

test('a machine that root reboots is powered on again, and both are recorded', async () => {
  const machine = shutDown(0)
  machine.io.rebooted('cp-2')
  await vi.waitFor(() => expect(machine.power).toBe('on'))
  expect(await faults()).toEqual([
    'power-off cp-2 begin by learner',
    'power-off cp-2 end by learner',
  ])
})

test('a machine that was being rebooted when the lab was paused starts when the lab continues', async () => {
  const machine = shutDown(0)
  await lab.pause()
  machine.io.rebooted('cp-2')
  // The lab handles one request after another. So when it refuses this request, it has already refused to power the
  // machine on after its reboot.
  await expect(lab.fault({ fault: 'power-on', target: 'cp-2' })).rejects.toThrow('was paused')
  expect(machine.power).toBe('off')
  await lab.resume()
  await vi.waitFor(() => expect(machine.power).toBe('on'))
})

test.each(['before the power-off', 'before the power-on'])(
  'a pause %s only delays a reboot',
  async (when) => {
    const [machine] = machines
    if (!machine) throw new Error('nothing has booted')
    let pausing: Promise<void> | undefined
    const pause = () => void (pausing = lab.pause())
    if (when === 'before the power-off') pause()
    else machine.atPowerOff = pause
    const rebooted = machine.changePower('cp-2', 'reboot')
    await vi.waitFor(() => expect(lab.summary().state).toBe('paused'))
    await pausing
    await lab.resume()
    await rebooted
    expect(machine.power).toBe('on')
    expect(await faults()).toEqual([
      'power-off cp-2 begin by learner',
      'power-off cp-2 end by learner',
    ])
  },
)

test('a reboot in the middle of a reset starts no machine, because the reset does that', async () => {
  const machine = shutDown(0)
  const reset = lab.reset({})
  machine.io.rebooted('cp-2')
  await reset
  await isReady()
  expect(machines.map(({ power }) => power)).toEqual(['off', 'on'])
  expect(await faults()).toEqual(['power-off cp-2 begin by learner'])
})

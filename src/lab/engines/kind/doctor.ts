/**
 * Notes for `halab doctor` about the engine `kind` on this machine. None of them is an error, because labs can run on
 * the engine `namespaces` instead.
 */
import { readFile } from 'node:fs/promises'
import { errorBody } from '../../../lib/errors.ts'
import type { Check } from '../../../install/toolchain/index.ts'
import { docker, engineCommand } from './docker.ts'
import { engineInfo, type EngineInfo } from './engine-info.ts'
import { baseImage } from './image.ts'
import { findKind } from './kind-program.ts'
import { LIMITS } from './limits.ts'

export async function diagnoseKind(): Promise<Check[]> {
  let info: EngineInfo
  try {
    info = await engineInfo({ timeoutMs: LIMITS.supportTimeoutMs })
  } catch (error) {
    // Without a hint, the doctor would print a tick.
    const { message, hint = 'Labs work without them, on the default engine.' } = errorBody(error)
    return [
      note('kind', `Labs with real kubelets (--engine kind) are not available: ${message}`, hint),
    ]
  }
  const found = await Promise.all([kindProgram(), cgroups(info), inotify(), podman(info), image()])
  return [
    note('kind', `${engineCommand()} ${info.version} is running: labs can use --engine kind`),
    memory(info),
    ...found.filter((each) => each !== null),
  ]
}

const note = (id: string, message: string, hint: string | null = null): Check => {
  return { id, ok: true, message, hint }
}

async function kindProgram(): Promise<Check | null> {
  return findKind().then(
    () => null,
    () =>
      note('kind-program', 'kind is not installed; the first lab with --engine kind installs it'),
  )
}

async function cgroups({ cgroups }: EngineInfo): Promise<Check | null> {
  if (cgroups !== 1) return null
  return note(
    'kind-cgroups',
    'The containers use cgroup v1. From 1.35 on, kubelets refuse that by default, so halab configures them to accept it (failCgroupV1: false)',
    'Kubernetes is dropping cgroup v1: move to cgroup v2 when you can (systemd.unified_cgroup_hierarchy=1).',
  )
}

function memory({ memoryBytes }: EngineInfo): Check {
  const has = `The container engine has ${gigabytes(memoryBytes)} of memory`
  if (memoryBytes >= LIMITS.minMemoryBytes) return note('kind-memory', has)
  return note(
    'kind-memory',
    `${has}, but three control planes need ${gigabytes(LIMITS.minMemoryBytes)}`,
    'Give the container engine more memory: in the resource settings of Docker Desktop, or with `podman machine set --memory`.',
  )
}

/**
 * The lowest inotify limits with which a lab works, from kind's page of known issues. Each of a lab's five machines
 * runs systemd and a kubelet, and all of these watch files.
 */
const INOTIFY = { max_user_watches: 524_288, max_user_instances: 512 }

async function inotify(): Promise<Check | null> {
  const low: string[] = []
  for (const [name, wanted] of Object.entries(INOTIFY)) {
    const text = await readFile(`/proc/sys/fs/inotify/${name}`, 'utf8').catch(() => '')
    if (text !== '' && Number(text) < wanted) low.push(`fs.inotify.${name}=${wanted}`)
  }
  if (low.length === 0) return null
  return note(
    'kind-inotify',
    'This machine has low limits for watching files: with several clusters, kubelets may fail with "too many open files"',
    `sudo sysctl ${low.join(' ')}`,
  )
}

async function podman({ rootless }: EngineInfo): Promise<Check | null> {
  if (engineCommand() !== 'podman') return null
  return note(
    'kind-podman',
    rootless
      ? 'Podman without root needs cgroup v2 and delegated controllers'
      : 'kind’s support for Podman is experimental',
    'https://kind.sigs.k8s.io/docs/user/rootless/ has the settings; halab has not been tested with Podman.',
  )
}

async function image(): Promise<Check> {
  const name = baseImage()
  const size = await docker(['image', 'inspect', '--format', '{{.Size}}', name]).catch(() => null)
  return size === null
    ? note(
        'kind-image',
        `The node image ${name} is not downloaded yet; the first lab with --engine kind pulls 1 GB`,
      )
    : note('kind-image', `Node image ${name}: ${gigabytes(Number(size))}`)
}

const gigabytes = (bytes: number) => `${(bytes / 1e9).toFixed(1)} GB`

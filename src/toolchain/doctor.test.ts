import { expect, test } from 'vitest'
import { checks, doctorChecks } from './doctor.ts'
import type { Finding } from './finding.ts'
import type { Machine } from './machine.ts'

const go = { path: '/go', version: 'go1.26.0', buildCache: '/gocache', moduleCache: '/gomod' }

const files: Readonly<Record<string, string>> = {
  '/etc/subuid': 'ann:100000:65536\n',
  '/etc/subgid': 'ann:100000:65536\n',
}

/** A machine that has everything, except for what a test changes. */
function machine(but: Partial<Machine> = {}): Machine {
  return {
    platform: 'linux',
    arch: 'x64',
    nodeVersion: '24.1.0',
    isRoot: false,
    account: { name: 'ann', uid: 1000 },
    cache: '/cache',
    exists: () => true,
    isClosed: () => false,
    read: async (path) => files[path] ?? null,
    problemOf: async () => null,
    freeBytes: async () => 100e9,
    freeMemoryBytes: () => 8e9,
    portIsFree: async () => true,
    missingBinaries: async () => [],
    missingSets: async () => [],
    go: async () => go,
    downloadProblem: async () => null,
    ...but,
  }
}
const find = (id: string, but: Partial<Machine> = {}): Promise<Finding> =>
  doctorChecks[id]!(machine(but))

test('a machine with everything passes all checks without a hint', async () => {
  const { ok, checks: found } = await checks(machine())
  expect(ok).toBe(true)
  expect(found.filter(({ hint }) => hint !== null)).toEqual([])
  expect(found.map(({ id }) => id)).toContain('user-namespaces')
})

test('every problem comes with a hint', async () => {
  const bare = machine({
    platform: 'darwin',
    nodeVersion: '20.0.0',
    exists: () => false,
    freeMemoryBytes: () => 5000,
    problemOf: async () => 'Operation not permitted',
    freeBytes: async () => 5,
    missingBinaries: async () => ['kubectl'],
    missingSets: async () => ['helm'],
    go: async () => 'Go is not installed',
    downloadProblem: async () => 'dl.k8s.io cannot be reached',
  })
  const { ok, checks: found } = await checks(bare)
  expect(ok).toBe(false)
  expect(found.filter((each) => !each.ok && !each.hint)).toEqual([])
  expect(found.filter((each) => each.ok).map(({ id }) => id)).toEqual([
    'extra-programs',
    'port',
    'chromium',
  ])
})

test.each([
  ['kernel.unprivileged_userns_clone', '0'],
  ['user.max_user_namespaces', '0'],
  ['kernel.apparmor_restrict_unprivileged_userns', '1'],
])('%s is named as the setting that forbids user namespaces', async (setting, value) => {
  const finding = await find('user-namespaces', {
    problemOf: async () => 'unshare failed: Operation not permitted',
    read: async (path) =>
      path === `/proc/sys/${setting.replaceAll('.', '/')}` ? `${value}\n` : null,
  })
  expect(finding.message).toContain(`${setting} is ${value}`)
  expect(finding.hint).toContain(`sysctl -w ${setting}=`)
})

test('a setting is not blamed if user namespaces work', async () => {
  expect(await find('user-namespaces', { read: async () => '0' })).toMatchObject({ ok: true })
})

test('for root, the check runs as a user without privileges', async () => {
  const tried: string[] = []
  const problemOf = async ([program = '']: readonly string[]) => (tried.push(program), null)
  await find('user-namespaces', { isRoot: true, problemOf })
  await find('user-namespaces', { isRoot: false, problemOf })
  expect(tried).toEqual(['setpriv', 'unshare'])
})

test('programs can be cached, downloaded or built', async () => {
  const missingBinaries = async () => ['kubectl']
  const downloadProblem = async () => 'no network'
  expect((await find('binaries')).message).toContain('in the cache')
  expect((await find('binaries', { missingBinaries })).message).toContain('can be downloaded')
  const built = await find('binaries', { missingBinaries, downloadProblem })
  expect(built).toMatchObject({ ok: true, message: expect.stringContaining('go1.26.0') })
  const neither = { missingBinaries, downloadProblem, go: async () => 'Go is not installed' }
  expect(await find('binaries', neither)).toMatchObject({ ok: false })
})

test('missing programs that only some labs need are named, but are not a failure', async () => {
  const finding = await find('extra-programs', { missingSets: async () => ['coredns', 'knative'] })
  expect(finding).toMatchObject({
    ok: true,
    message: expect.stringContaining('coredns, knative'),
    hint: expect.stringContaining('halab toolchain --all'),
  })
})

test('a build needs more disk space than downloads', async () => {
  const small = { freeBytes: async () => 5e9, missingBinaries: async () => ['kubectl'] }
  expect(await find('disk', small)).toMatchObject({ ok: true })
  const offline = { ...small, downloadProblem: async () => 'no network' }
  expect(await find('disk', offline)).toMatchObject({ ok: false })
})

test('only missing packages that labs need are a failure', async () => {
  const without = (name: string) => ({ exists: (path: string) => !path.endsWith(`/${name}`) })
  const bwrap = await find('packages', without('bwrap'))
  expect(bwrap).toMatchObject({ ok: false, hint: expect.stringContaining('install -y bubblewrap') })
  expect(await find('packages', without('nano'))).toMatchObject({ ok: true })
  expect((await find('packages', without('nano'))).hint).toContain('nano')
  const failure = { packages: ['nano'], why: 'no route to deb.example', at: Date.now() }
  const read = async (path: string) =>
    path === '/cache/failed-install.json' ? JSON.stringify(failure) : null
  const tried = await find('packages', { ...without('nano'), read })
  expect(tried.message).toContain('no route to deb.example')
})

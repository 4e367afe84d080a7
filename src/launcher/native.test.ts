/** Tests the launcher on machines where it cannot simply start the Node 24 that comes with halab. */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { laptop, type Laptop } from './testing/laptop.ts'

const BROUGHT = `node_modules/node-linux-${process.arch}/bin/node`
/** Like a program for glibc on a system with musl, this file is executable, but its loader does not exist. */
const NO_LOADER = '#!/lib64/no-such-loader\n'
const AS_NODE_20 = "Object.defineProperty(process.versions, 'node', { value: '20.19.0' })"

/** Runs the script `halab`, with this Node as the machine's own. */
function script({ folder, write }: Laptop) {
  write('bin/.keep', '')
  symlinkSync(process.execPath, join(folder, 'bin/node'))
  const env = { PATH: `${folder}/bin:/usr/bin:/bin`, HALAB_STATE: join(folder, 'state') }
  return spawnSync(join(folder, 'halab'), ['ls'], { env, encoding: 'utf8' })
}

function withMusl(): Laptop {
  const machine = laptop('linux')
  machine.write(BROUGHT, NO_LOADER)
  return machine
}

test('with musl and an older Node, it says that glibc is needed, or uses a container', () => {
  const machine = withMusl()
  machine.write('platform.mjs', AS_NODE_20)
  const { status, stderr } = machine.halab('serve')
  expect(stderr).toMatch(/^halab: no-glibc .*\n {2}It needs glibc/)
  expect(status).toBe(3)
  machine.install('docker')
  expect(machine.halab('serve').stdout).toBe('in the container: serve\n')
})

test('with musl, it uses the machine’s Node if that is new enough', () => {
  expect(script(withMusl())).toMatchObject({ status: 0, stdout: 'natively: ls\n' })
})

test('a Node that cannot replace its process passes on the arguments and the exit status', () => {
  const machine = laptop('linux')
  machine.write('platform.mjs', `${AS_NODE_20}; delete process.execve`)
  machine.write(BROUGHT, '#!/bin/sh\n[ "$1" = -v ] || { shift 2; echo "brought: $*"; exit 7; }\n')
  expect(machine.halab('ls --native --json')).toMatchObject({
    status: 7,
    stdout: 'brought: ls --json\n',
  })
})

test('it refuses a package that was not built', () => {
  const machine = laptop('linux')
  rmSync(join(machine.folder, 'compiled/build-id'))
  expect(script(machine).stderr).toMatch(/^halab: not-built /)
})

test('in a checkout with musl, it does not blame the network, and npm’s scripts still find a Node', () => {
  const machine = withMusl()
  machine.write('package-lock.json', '{"packages":{"node_modules/a":{"version":"1.0.0"}}}')
  machine.write('bin/npm', '#!/bin/sh\n')
  machine.write('node_modules/.bin/node', NO_LOADER)
  expect(script(machine).stderr).toContain('halab: no-glibc ')
  expect(existsSync(join(machine.folder, 'node_modules/.bin/node'))).toBe(false)
})

test('if npm fails, it names the variable for the certificate of a proxy', () => {
  const machine = laptop('linux')
  machine.write('package-lock.json', '{"packages":{}}')
  machine.write('bin/npm', '#!/bin/sh\necho SELF_SIGNED_CERT_IN_CHAIN >&2\nexit 1\n')
  expect(script(machine).stderr).toMatch(
    /npm-failed[^]*SELF_SIGNED_CERT_IN_CHAIN[^]*NODE_EXTRA_CA_CERTS/,
  )
})

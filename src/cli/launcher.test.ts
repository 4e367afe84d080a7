/** Tests the script `halab` on machines where it cannot simply start the Node 24 that comes with it. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { checkoutDir } from '../paths.ts'

const BROUGHT = `node_modules/node-linux-${process.arch}/bin/node`
/** Like a program for glibc on a system with musl, this file is executable, but its loader does not exist. */
const NO_LOADER = '#!/lib64/no-such-loader\n'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'halab-launcher-'))
  for (const file of ['halab', 'src/cli/bootstrap.mjs', 'src/cli/installed.mjs'])
    cpSync(join(checkoutDir, file), join(folder, file))
  write('src/cli/start.mjs', "console.log('started')")
  mkdirSync(join(folder, 'bin'))
})
afterEach(() => rmSync(folder, { recursive: true }))

function write(file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true })
  writeFileSync(join(folder, file), text, { mode: 0o755 })
}
const giveNode24 = () => symlinkSync(process.execPath, join(folder, 'bin/node'))
const halab = () =>
  spawnSync(join(folder, 'halab'), {
    env: { PATH: `${folder}/bin:/usr/bin:/bin` },
    encoding: 'utf8',
  })

test('with musl and an older Node, it says that glibc is needed', () => {
  write('compiled/build-id', '1')
  write(BROUGHT, NO_LOADER)
  write('bin/node', '#!/bin/sh\nexit 1\n')
  const { status, stderr } = halab()
  expect(stderr).toMatch(/^halab: no-glibc .*\n {2}It needs glibc/)
  expect(status).toBe(3)
})

test('with musl, it uses the machine’s Node if that is new enough', () => {
  write('compiled/build-id', '1')
  write(BROUGHT, NO_LOADER)
  giveNode24()
  expect(halab()).toMatchObject({ status: 0, stdout: 'started\n' })
})

test('it refuses a package that was not built', () => {
  expect(halab().stderr).toMatch(/^halab: not-built /)
})

test('in a checkout with musl, it does not blame the network for packages that npm left out', () => {
  write('package-lock.json', '{"packages":{"node_modules/a":{"version":"1.0.0"}}}')
  write(BROUGHT, NO_LOADER)
  write('bin/npm', '#!/bin/sh\n')
  giveNode24()
  expect(halab().stderr).toContain('halab: no-glibc ')
})

test('if npm fails, it names the variable for the certificate of a proxy', () => {
  write('package-lock.json', '{"packages":{}}')
  write('bin/npm', '#!/bin/sh\necho SELF_SIGNED_CERT_IN_CHAIN >&2\nexit 1\n')
  giveNode24()
  expect(halab().stderr).toMatch(/npm-failed[^]*SELF_SIGNED_CERT_IN_CHAIN[^]*NODE_EXTRA_CA_CERTS/)
})

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, expect, it } from 'vitest'
import { issuerIn } from './certificates.ts'

const folder = mkdtempSync(join(tmpdir(), 'halab-issuer-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A certificate and its key, as the data of the Secret. All certificates have the same subject. */
function make(name: string, options = '') {
  const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout ${name}.key`
  const argv = `req -x509 -subj /CN=mesh ${key} -out ${name}.crt ${options}`.trim().split(' ')
  execFileSync('openssl', argv, { cwd: folder, stdio: 'pipe' })
  const read = (suffix: string) => readFileSync(join(folder, `${name}.${suffix}`), 'base64')
  return { 'crt.pem': read('crt'), 'key.pem': read('key') }
}

const anchor = atob(make('anchor')['crt.pem'])
const other = make('other')
const SIGNED = '-CA anchor.crt -CAkey anchor.key -addext basicConstraints=CA:'
const good = make('good', `${SIGNED}TRUE`)

it('accepts an issuer that one of the anchors has signed', () => {
  expect(issuerIn(good, atob(other['crt.pem']) + anchor)).not.toHaveProperty('flaw')
})

it.each([
  ['other-anchor', other],
  ['not-an-authority', make('leaf', `${SIGNED}FALSE`)],
  ['other-key', { ...good, 'key.pem': other['key.pem'] }],
  ['unreadable', { 'tls.crt': good['crt.pem'], 'tls.key': good['key.pem'] }],
])('finds the flaw %s', (flaw, data) => {
  expect(issuerIn(data, anchor).flaw).toBe(flaw)
})

it('finds a flaw in every certificate that is cut off', () => {
  const whole = atob(good['crt.pem']).trim()
  const cut = fc.nat(whole.length - 1).map((length) => btoa(whole.slice(0, length)))
  fc.assert(
    fc.property(
      cut,
      (text) => issuerIn({ ...good, 'crt.pem': text }, anchor).flaw === 'unreadable',
    ),
    { seed: 1 },
  )
})

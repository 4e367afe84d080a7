import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { isHalabError } from '../../lib/errors.ts'
import { checkoutDir } from '../../lib/paths.ts'
import { RECORDING_LIMITS } from './limits.ts'
import { readRecording } from './read.ts'
import { parseRecording } from './recording.ts'

const FOLDER = join(checkoutDir, 'src/site/public/recordings')
const PACKED = readFileSync(join(FOLDER, 'control-plane-replaced.jsonl.gz'))
const TEXT = gunzipSync(PACKED).toString()
const read = (bytes: Buffer) => readRecording(new Blob([new Uint8Array(bytes)]), 'run.jsonl')

test.each([
  ['packed', PACKED],
  ['plain', Buffer.from(TEXT)],
  ['without the last line end', Buffer.from(TEXT.trimEnd())],
  ['with half a line at the end', Buffer.from(`${TEXT}{"n":`)],
  ['from PowerShell', Buffer.from(`\u{feff}${TEXT.replaceAll('\n', '\r\n')}`, 'utf16le')],
])('a recording is read: %s', async (_, bytes) => {
  expect(await read(bytes)).toEqual(parseRecording(TEXT))
})

test.each([
  ['80 MiB when unpacked', () => Buffer.alloc(RECORDING_LIMITS.bytes + 1)],
  ['1000000 lines', () => TEXT + '\n'.repeat(RECORDING_LIMITS.lines)],
  ['6000000 values', () => `${TEXT}{"a":[${'{},'.repeat(RECORDING_LIMITS.values / 2)}0]}\n`],
  ['6000000 values', () => `${TEXT}${'['.repeat(RECORDING_LIMITS.values)}\n`],
])('a small file that holds more than %s is refused', async (limit, content) => {
  await expect(read(gzipSync(content(), { level: 1 }))).rejects.toMatchObject({
    code: 'too-big',
    message: `run.jsonl has more than ${limit}.`,
  })
})

test('real recordings would reach the limit of bytes before the other limits', () => {
  for (const name of readdirSync(FOLDER)) {
    const text = gunzipSync(readFileSync(join(FOLDER, name))).toString()
    const atLimit = (signs: RegExp) =>
      (text.split(signs).length * RECORDING_LIMITS.bytes) / text.length
    expect(atLimit(/[{[,]/), name).toBeLessThan(RECORDING_LIMITS.values)
    expect(atLimit(/\n/), name).toBeLessThan(RECORDING_LIMITS.lines)
  }
})

test('a packed recording with any damage is read or refused', async () => {
  const place = fc.nat(PACKED.length - 1)
  await fc.assert(
    fc.asyncProperty(place, fc.nat(255), fc.option(place), async (at, value, end) => {
      const bytes = Buffer.from(PACKED.subarray(0, end ?? undefined))
      bytes[at] = value
      await read(bytes).catch((error: unknown) => {
        expect(isHalabError(error) && error.code).toBe('bad-recording')
      })
    }),
  )
})

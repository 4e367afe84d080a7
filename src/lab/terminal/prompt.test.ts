import headless from '@xterm/headless'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { followPrompt } from './prompt.ts'

const terminal = new headless.Terminal({ cols: 40, rows: 10, allowProposedApi: true })
const prompt = followPrompt(terminal)
const write = (text: string) => new Promise<void>((resolve) => terminal.write(text, resolve))
const A = '\x1b]133;A;aid=cp-1:12\x07'
const B = '\x1b]133;B\x07'

test('a two-line prompt is recognised after the screen is cleared and after a resize', async () => {
  expect(prompt.state).toBe('unmarked')
  await write(`${A}\r\n~\r\n$ ${B}`)
  expect(prompt).toMatchObject({ state: 'empty', shell: 12 })
  await write('ls')
  expect(prompt.state).toBe('written')
  await write(`\x1b[H\x1b[2J$ ${B}ls`)
  expect(prompt.state).toBe('written')
  await write('\b\b\x1b[K')
  expect(prompt.state).toBe('empty')
  terminal.resize(20, 10)
  await write(`\r\x1b[K$ ${B}`)
  expect(prompt.state).toBe('empty')
  await write('\x1b[?1049h')
  expect(prompt.state).toBe('written')
  await write('\x1b[?1049l')
  expect(prompt.state).toBe('empty')
  await write(`\x1b]133;A;aid=cp-2:12\x07`)
  expect(prompt.shell).toBe(0)
})

test('a prompt that fills its line exactly is empty until something is typed', async () => {
  const narrow = new headless.Terminal({ cols: 8, rows: 3, allowProposedApi: true })
  const found = followPrompt(narrow)
  const show = (text: string) => new Promise<void>((resolve) => narrow.write(text, resolve))
  // After a prompt that fills its line, readline prints a space and a carriage return, which moves the cursor to the
  // next line. It prints neither if the window has just got this width, as in the third case. In the first case, the
  // prompt is on the last line, so the screen scrolls.
  for (const [before, after] of [
    ['\r\n\r\n', ' \r'],
    ['\x1b[H\x1b[2J', ' \r'],
    ['\x1b[H\x1b[2J', ''],
  ]) {
    await show(`${before}${A}cp-1:~# ${B}${after}`)
    expect(found.state).toBe('empty')
    await show('ls')
    expect(found.state).toBe('written')
    await show('\b\b\x1b[K')
    expect(found.state).toBe('empty')
  }
})

test('the shell of a prompt is always a process ID, whatever a program prints', async () => {
  const text = fc.string({ unit: 'grapheme-ascii', maxLength: 300 })
  const mark = fc.constantFrom('', 'A', 'A;aid=', 'A;aid=h:', 'B', 'C', 'D;')
  await fc.assert(
    fc.asyncProperty(mark, text, async (begin, rest) => {
      await write(`\x1b]133;${begin}${rest}\x07`)
      expect(String(prompt.shell)).toMatch(/^\d{1,9}$/)
    }),
    { numRuns: 200 },
  )
})

/** The lines that are reported as entered while the screen shows `output`. */
async function enteredIn(output: string): Promise<string[]> {
  const screen = new headless.Terminal({ cols: 20, rows: 4, allowProposedApi: true })
  const lines: string[] = []
  const entered = (line: string, host?: string) => void lines.push(`${host}: ${line}`)
  followPrompt(screen, { entered, keys() {}, ended() {} })
  await new Promise<void>((resolve) => screen.write(output, resolve))
  return lines
}
const entering = (typed: string) => `${A}$ ${B}${typed}\r\n\x1b]133;C\x07`

test.each([
  ['a line that wraps', 'kubectl delete pod web-a --now', 'kubectl delete pod web-a --now'],
  ['a corrected line', 'rm x\b\b\b\b\x1b[Kls', 'ls'],
  ['several lines', 'for i in 1 2\r\n> do ls\r\n> done', 'for i in 1 2\ndo ls\ndone'],
])('%s is reported as the screen shows it', async (_, typed, line) => {
  expect(await enteredIn(entering(typed))).toEqual([`cp-1: ${line}`])
})

test('what a program asks for is no command line', async () => {
  const output = `${entering('read -s word')}Password: \r\n${entering('ls')}`
  expect(await enteredIn(output)).toEqual(['cp-1: read -s word', 'cp-1: ls'])
})

test('what a background job has printed at the prompt is no part of the line', async () => {
  const screen = new headless.Terminal({ cols: 40, rows: 9, allowProposedApi: true })
  const lines: string[] = []
  const found = followPrompt(screen, { entered: (line) => lines.push(line), keys() {}, ended() {} })
  for (const output of [`${A}$ ${B}node/w-1 tainted\r\n`, 'ls \\\r\n', '-l\r\n\x1b]133;C\x07']) {
    await new Promise<void>((resolve) => screen.write(output, resolve))
    found.expectKeys()
  }
  expect(lines).toEqual(['ls \\\n-l'])
})

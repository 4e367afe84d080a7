import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

// In this folder, the init's client and less only say that they have run.
const folder = mkdtempSync(join(tmpdir(), 'halab-journalctl-'))
const script = readFileSync(new URL('journalctl', import.meta.url), 'utf8')
for (const [name, text] of Object.entries({
  journalctl: script.replace('/opt/halab/bin', folder),
  'halab-node': '#!/bin/sh\necho entries; exit 3',
  less: '#!/bin/sh\necho "less $2"; cat',
}))
  writeFileSync(join(folder, name), text, { mode: 0o755 })
afterAll(() => rmSync(folder, { recursive: true }))

test.each([
  ['journalctl -u kubelet', 'less entries'],
  ['journalctl -xeu kubelet', 'less +G entries'],
  ['journalctl -u kubelet --no-pager', 'entries'],
  ['journalctl -fu kubelet', 'entries'],
  ['SYSTEMD_PAGER= journalctl', 'entries'],
  ['lines=$(journalctl); status=$?; echo $lines; exit $status', 'entries'],
])('on a terminal, %s prints "%s" and keeps its exit status', (line, printed) => {
  const env = { PATH: `${folder}:${process.env['PATH']}`, TERM: 'xterm', SHELL: '/bin/sh' }
  const { stdout, status } = spawnSync('script', ['-qec', line, '/dev/null'], { env })
  expect(stdout.toString().trim().replace(/\s+/g, ' ')).toBe(printed)
  expect(status).toBe(3)
})

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { ownMemoryGroup } from './memory-group.ts'

function groupsWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'hl-cgroup-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), `${text}\n`)
  }
  return root
}

const V2 = {
  'cgroup.controllers': 'memory',
  'cgroup.procs': '1\n17',
  'memory.max': '3000',
  'memory.current': '2900',
  'memory.stat': 'anon 1500\nfile 1400\nshmem 400\ninactive_file 700\nactive_file 300',
}

test('under v2, files in memory count as used, and the cache of the disk does not', () => {
  const group = ownMemoryGroup(groupsWith(V2), '0::/\n')
  expect([group?.limitBytes, group?.usedBytes(), group?.pids()]).toEqual([3000, 1900, [1, 17]])
})

test('under v1, a container finds its group at the top, although /proc names the path on the node', () => {
  const root = groupsWith({
    'memory/memory.limit_in_bytes': '3000',
    'memory/memory.usage_in_bytes': '2900',
    'memory/memory.stat': 'active_file 1\ntotal_inactive_file 700\ntotal_active_file 300',
  })
  expect(ownMemoryGroup(root, '5:cpu:/a\n4:memory:/kubepods/pod1/lab\n')?.usedBytes()).toBe(1900)
})

test.each<Record<string, string>>([
  { ...V2, 'memory.max': 'max' },
  { 'memory/memory.limit_in_bytes': '9223372036854771712' },
  {},
])('without a limit there is nothing to guard (%#)', (files) => {
  expect(ownMemoryGroup(groupsWith(files), '0::/\n')).toBeUndefined()
})

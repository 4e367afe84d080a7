import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { launcherOf } from './launcher.ts'
import { type Files, folderWith, savedOnWindows } from './testing.ts'
import { type LabWork, workOf } from './work.ts'

const POD = 'apiVersion: v1\nkind: Pod\n'
const work = (files: Files) =>
  workOf(Object.entries(files).map(([path, text]) => ({ path, content: Buffer.from(text) })))

test.each<[Files, object]>([
  [{}, { kind: 'empty' }],
  [{ 'a.sh': savedOnWindows(' \n') }, { kind: 'empty' }],
  [{ task: '#!/usr/bin/env bash\n' }, { script: 'task' }],
  [{ 'a.sh': 'x', 'solution-1.sh': 'x' }, { script: 'solution-1.sh' }],
  [{ 'a.sh': 'x', 'lib/b.sh': 'x' }, { script: 'a.sh' }],
  [
    { 'a.yaml': POD, 'values.yaml': 'a: 1' },
    { script: null, manifests: ['a.yaml'] },
  ],
  [
    {
      'a.sh': 'scp b.yaml cp-1:; k apply -f later',
      'a.yaml': POD,
      'b.yaml': POD,
      'later/c.yaml': POD,
    },
    { manifests: ['a.yaml'] },
  ],
  [{ 'a.sh': '# web.yaml has the Pod\nk get pods', 'web.yaml': POD }, { manifests: ['web.yaml'] }],
  [
    { 'a.sh': 'k apply -f my-web.yaml', 'my-web.yaml': POD, 'web.yaml': POD },
    { manifests: ['web.yaml'] },
  ],
  [{ 'answers.yaml': 'a: 1' }, { manifests: [], answers: 'a: 1' }],
  [
    { 'answers.txt.txt': 'a = 1', 'a.yaml.txt': POD },
    { manifests: ['a.yaml.txt'], answers: 'a = 1' },
  ],
  [{ answers: 'a = 1\rb = 2\r' }, { answers: 'a = 1\nb = 2\n' }],
  [{ 'run.jsonl.gz': 'x' }, { kind: 'recording' }],
  [{ 'run.jsonl.gz': 'x', 'a.sh': 'x' }, { kind: 'lab' }],
])('%j is %j', (files, expected) => {
  expect(work(files)).toMatchObject(expected)
})

test.each<[Files, string]>([
  [{ 'a.sh': 'x', 'b.sh': 'x' }, 'several-scripts'],
  [{ 'a.jsonl': 'x', 'b.jsonl': 'x' }, 'several-recordings'],
  [{ 'a.pdf': '%PDF' }, 'nothing-to-run'],
])('%j is refused with %s', (files, code) => {
  expect(() => work(files)).toThrow(expect.objectContaining({ code }))
})

test('text from Windows is converted, and other files stay as they are', () => {
  const { files, notes } = work({
    'a.sh': Buffer.from(savedOnWindows('echo ö\n'), 'utf16le'),
    'a.yaml': savedOnWindows(POD),
    'a.db': 'a\r\n',
  }) as LabWork
  expect(files.map(({ content }) => content.toString())).toEqual(['echo ö\n', POD, 'a\r\n'])
  expect(notes).toMatchObject([{ message: expect.stringContaining('a.sh, a.yaml.') as string }])
})

test.runIf(process.platform === 'linux')(
  'the launcher writes files under any name, and the script continues after an error',
  async () => {
    const name = `-it's "$(echo a)" \`b\`\nEND_OF_FILE/ö`
    const bytes = Buffer.from([0, 255, 13, 10])
    const script = 'false\necho "still here$NOT_SET"\nexit 7\n'
    const launcher = launcherOf(work({ '-a b.sh': script, [name]: bytes }) as LabWork)
    await using home = await folderWith({})
    const ran = promisify(execFile)('bash', ['-euo', 'pipefail', '-c', launcher], {
      cwd: home.path,
      env: { PATH: process.env['PATH'], TMPDIR: home.path },
    })
    await expect(ran).rejects.toMatchObject({ code: 7, stdout: 'still here\n' })
    expect(await readFile(join(home.path, name))).toEqual(bytes)
  },
)

test('a note names the recordings, scripts and answers that do not count', () => {
  const { notes } = work({
    ...{ 'solution.sh': '. lib.sh', 'lib.sh': 'x', 'part2.sh': 'x', 'run.jsonl.gz': 'x' },
    ...{ 'answers.json': '{}', 'answers.txt': 'a = 1', 'README.md': 'x' },
  }) as LabWork
  const message = 'halab did not run or judge part2.sh, run.jsonl.gz, answers.txt.'
  expect(notes).toEqual([{ code: 'files-not-used', message }])
})

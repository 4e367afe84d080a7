/** The commands with a lab that runs only on kind, on a machine whose Docker is stopped. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { execa } from 'execa'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createLab } from '../../../course/own/new-lab.ts'
import { checkoutDir } from '../../../lib/paths.ts'

let course: string
beforeAll(async () => {
  course = await mkdtemp(join(tmpdir(), 'halab-kind-only-'))
  await createLab({ id: 'meshed', course, module: 'start' })
  const file = join(course, 'labs/meshed/lab.ts')
  await writeFile(file, (await readFile(file, 'utf8')).replace("['namespaces']", "['kind']"))
  await mkdir(join(course, 'bin'))
  const stopped = '#!/bin/sh\necho "Cannot connect to the Docker daemon" >&2\nexit 1\n'
  await writeFile(join(course, 'bin/docker'), stopped, { mode: 0o755 })
})
afterAll(() => rm(course, { recursive: true }))

const halab = (...words: string[]) =>
  execa(join(checkoutDir, 'halab'), [...words, '--course', course], {
    env: { PATH: `${course}/bin:${process.env['PATH']}`, KIND_EXPERIMENTAL_PROVIDER: 'docker' },
    reject: false,
  })

test.each(['up', 'verify', 'lessons'])('%s chooses kind, and says what it lacks', async (word) => {
  const { failed, stderr } = await halab(word, 'meshed')
  expect(failed).toBe(true)
  expect(stderr).toMatch(/meshed runs only on the engine kind.*docker cannot connect/)
})

test('an engine that the user chose is not replaced', async () => {
  const { stderr } = await halab('up', 'meshed', '--engine', 'namespaces')
  expect(stderr).toContain('meshed does not run on engine namespaces')
})

test('a run over all labs leaves the lab out and says so, but a replay takes it', async () => {
  expect((await halab('verify')).stderr).toContain('Left out: meshed.')
  const { stdout } = await halab('verify', '--replay', '--json')
  expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ lab: 'meshed' }))
})

test('submissions are not graded on kind', async () => {
  const { stderr } = await halab('grade', 'meshed', course)
  expect(stderr).toContain('not used for classes or submissions')
})

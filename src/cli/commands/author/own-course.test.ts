/** These tests start `halab` as a process, because only Node itself resolves the import of `halab`. */
import { appendFile, mkdir, mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { execa } from 'execa'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createLab } from '../../../course/own/new-lab.ts'
import { courseOf, loadLab } from '../../../grading/labs/load.ts'
import { checkoutDir } from '../../../lib/paths.ts'

let course: string
beforeEach(async () => {
  course = await mkdtemp(join(tmpdir(), 'halab own course '))
})
afterEach(() => rm(course, { recursive: true }))

const halab = (...words: string[]) =>
  execa(join(checkoutDir, 'halab'), words, { cwd: course, reject: false })

async function change(file: string, from: string, to: string): Promise<void> {
  const text = await readFile(join(course, file), 'utf8')
  expect(text).toContain(from)
  await writeFile(join(course, file), text.replace(from, to))
}

test('a new lab has no mistake, even in a project of CommonJS modules', async () => {
  await writeFile(join(course, 'package.json'), '{ "type": "commonjs" }')
  expect(await halab('new', 'lab', 'my-lab')).toMatchObject({ exitCode: 0 })
  const { exitCode, stdout, stderr } = await halab('labs', '--course', '.', '--strict', '--json')
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' })
  expect(JSON.parse(stdout)).toMatchObject([{ id: 'my-lab', title: 'My lab' }])
  expect(await readdir(join(course, 'labs/my-lab/wrong'))).toHaveLength(3)
})

test('a new incident has five files and no mistake, and says which part is missing', async () => {
  expect(await halab('new', 'incident', 'outage')).toMatchObject({ exitCode: 0 })
  const check = () => halab('labs', '--course', '.', '--strict')
  expect(await check()).toMatchObject({ exitCode: 0, stderr: '' })
  const files = await readdir(course, { recursive: true })
  expect(files.filter((file) => /outage.*\.(ts|sh|mdx)$/.test(file))).toHaveLength(5)
  await change('labs/outage/lab.ts', '  alert:', '  // alert:')
  expect((await check()).stderr).toContain('an incident needs alert: { name, summary }')
})

test('the example has no mistake', async () => {
  const example = join(checkoutDir, 'examples/team-course')
  expect(await halab('labs', '--course', example, '--strict')).toMatchObject({
    exitCode: 0,
    stderr: '',
  })
})

test('a new lab replaces no file, and its id cannot leave the course', async () => {
  await createLab({ id: 'first', course, module: 'start' })
  await writeFile(join(course, 'course.yaml'), 'title: Mine\n')
  await createLab({ id: 'second', course, module: 'start' })
  expect(await readFile(join(course, 'course.yaml'), 'utf8')).toBe('title: Mine\n')
  const again = createLab({ id: 'first', course, module: 'other' })
  await expect(again).rejects.toMatchObject({ code: 'lab-exists' })
  const outside = createLab({ id: '../x', course, module: 'start' })
  await expect(outside).rejects.toMatchObject({ code: 'usage' })
  expect(await readdir(join(course, 'content'))).toEqual(['start'])
})

test('mistakes are reported with file, line and what is right, and the other labs work', async () => {
  for (const id of ['copied', 'four', 'outside', 'task', 'typo'])
    await createLab({ id, course, module: 'start' })
  await change('labs/copied/lab.ts', "'halab'", "'../../src/grading/index.ts'")
  await change('labs/four/lab.ts', 'controlPlanes: 1', 'controlPlanes: 4')
  await writeFile(join(course, 'shared.ts'), '')
  await appendFile(join(course, 'labs/outside/lab.ts'), "import '../../shared.ts'\n")
  await change('content/start/task.mdx', 'id="phase"', 'id="phaze"')
  await change('graders/typo.ts', 'holdsFor,', 'holdFor,')
  const { exitCode, stdout, stderr } = await halab('labs', '--course', '.', '--json')
  expect(exitCode).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject([{ id: 'copied' }, { id: 'task' }])
  expect(stderr).toMatch(/labs\/four\/lab.ts:9:\d+: topology.controlPlanes: .* 1, 2, 3 or 5/)
  expect(stderr).toMatch(/labs\/outside\/lab.ts:\d+:8: ..\/..\/shared.ts is not in labs\//)
  expect(stderr).toMatch(/task.mdx:\d+:1: the lab task has no task phaze\n.*mean phase\?/)
  expect(stderr).toMatch(/graders\/typo.ts:10:3: halab does not export holdFor\n.*mean holdsFor\?/)
})

test('a folder that is not a course is refused', async () => {
  const { exitCode, stderr } = await halab('up', 'tour', '--course', '.')
  expect(exitCode).toBe(2)
  expect(stderr).toMatch(/^halab: bad-course .* has no folder labs/)
})

test('a course that extends halab’s has the labs of both, and an id of halab’s is refused', async () => {
  await createLab({ id: 'my-lab', course, module: 'start' })
  await appendFile(join(course, 'course.yaml'), 'extends: halab\n')
  const { exitCode, stdout, stderr } = await halab('labs', '--course', '.', '--strict', '--json')
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' })
  const ids = (JSON.parse(stdout) as readonly { id: string }[]).map(({ id }) => id)
  expect([ids.includes('tour'), ids.at(-1)]).toEqual([true, 'my-lab'])
  expect(courseOf(await loadLab(course, 'tour'))).toBe(checkoutDir)

  await expect(createLab({ id: 'tour', course, module: 'team' })).rejects.toThrow('has labs/tour')
  await mkdir(join(course, 'labs/tour'))
  await writeFile(join(course, 'content/start/welcome.md'), '')
  await expect(loadLab(course, 'my-lab')).rejects.toMatchObject({
    code: 'bad-course',
    message: expect.stringContaining('already has labs/tour, content/start/welcome.md'),
  })
})

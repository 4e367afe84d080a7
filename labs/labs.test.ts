import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { advice, lessonAdvice } from '../src/grading/author/index.ts'
import { attemptsOf, solutionOf, wrongAttemptsOf } from '../src/grading/gate/attempts.ts'
import { loadLab, loadLabs } from '../src/grading/labs/load.ts'

const root = join(import.meta.dirname, '..')
const { labs, broken } = await loadLabs(root)

it('finds no broken lab', () => {
  expect(broken).toEqual([])
  expect(labs.length).toBeGreaterThan(0)
})

it('finds no warnings for authors, such as a hint that is never shown', async () => {
  expect(await advice(root, labs)).toEqual([])
  expect(await lessonAdvice(root)).toEqual([])
})

it.each(labs.map((lab) => [lab.spec.id, lab] as const))(
  '%s has a solution, at least three wrong attempts and a hint for each of them',
  async (_, lab) => {
    await solutionOf(lab)
    const wrong = await wrongAttemptsOf(lab)
    expect(wrong.length).toBeGreaterThanOrEqual(3)
    for (const task of lab.spec.tasks) {
      expect(task.hints, `${task.id} needs hints for what has no code of its own`).toHaveProperty(
        '*',
      )
    }
    for (const { task, code } of wrong) {
      expect(lab.spec.tasks.find((each) => each.id === task)?.hints).toHaveProperty([code])
    }
  },
)

it('has no script that waits for the words of a verdict instead of its code', async () => {
  // A replay does not run scripts, so after a change of wording only the live gate would notice, by hanging.
  const phrase = /lab check.*(?:\*|grep (?:-\w+ )*)(['"])\w+ [\w ]+\1/
  const found = labs.map(async (lab) => {
    const { right, wrong } = await attemptsOf(lab)
    return [await solutionOf(lab), ...right, ...wrong].flatMap(({ name, script }) =>
      script
        .split('\n')
        .filter((line) => phrase.test(line))
        .map((line) => `${lab.spec.id}, ${name}: ${line}`),
    )
  })
  expect((await Promise.all(found)).flat()).toEqual([])
})

it('gives a reason for each lab that does not run on the kind engine', () => {
  const silent = labs.filter(({ spec }) => !spec.engines.includes('kind') && !spec.notOn?.kind)
  expect(silent.map(({ spec }) => spec.id)).toEqual([])
})

it('documents a lab that works exactly as printed in the manual', async () => {
  const manual = await readFile(join(root, 'docs/labs.md'), 'utf8')
  const blocks = manual.matchAll(/^```(?:ts|sh)\n(.*?)^```$/gms)
  const copy = await mkdtemp(join(tmpdir(), 'halab-manual-'))
  try {
    for (const [, text = ''] of blocks) {
      const file = /^(?:\/\/|#) ((?:labs|graders)\/\S+)$/m.exec(text)?.[1]
      if (file === undefined) continue
      await mkdir(dirname(join(copy, file)), { recursive: true })
      await writeFile(join(copy, file), text)
    }
    await symlink(join(root, 'src'), join(copy, 'src'))
    const lab = await loadLab(copy, 'no-scheduler')
    expect(await advice(copy, [lab])).toEqual([])
    expect(await solutionOf(lab)).toBeDefined()
    expect(await wrongAttemptsOf(lab)).toHaveLength(2)
  } finally {
    await rm(copy, { recursive: true })
  }
})

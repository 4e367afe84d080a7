import { join } from 'node:path'
import { expect, test } from 'vitest'
import { filesOf } from './files.ts'
import { findSubmissions, type Layout } from './find.ts'
import { type Files, folderWith, zipOf } from './testing.ts'

/** The files of each submission that is found in these paths, by its id. */
async function found(files: Files, paths = ['in'], layout: Layout = 'guess') {
  await using folder = await folderWith(files)
  const named = paths.map((path) => join(folder.path, path))
  const { submissions } = await findSubmissions(named, layout)
  const all: Record<string, string[]> = {}
  for (const { id, entries } of submissions)
    all[id.replace(`${folder.path}/`, '')] = (await filesOf(entries)).files.map(({ path }) => path)
  return all
}

test('a packed download of Moodle has a submission for each learner, with their own zip files unpacked', async () => {
  const download = await zipOf({
    'Ann Lee_1_assignsubmission_file/a.sh': 'a',
    'Ann Lee_2_assignsubmission_file/Übung.zip': await zipOf({
      'Übung/a.sh': 'a',
      'Übung/b.sh': 'b',
      '__MACOSX/Übung/._a.sh': 'x',
    }),
  })
  expect(await found({ 'in.zip': download }, ['in.zip'])).toEqual({
    'Ann Lee_1': ['a.sh'],
    'Ann Lee_2': ['a.sh', 'b.sh'],
  })
})

test('files of Canvas are joined by learner and get their own names back, also if a shell has listed them', async () => {
  const files = { 'in/lee_1_90_a.sh': '', 'in/lee_1_91_web.yaml': '', 'in/kim_2_92_a.sh': '' }
  const expected = { lee_1: ['a.sh', 'web.yaml'], kim_2: ['a.sh'] }
  expect(await found(files)).toEqual(expected)
  expect(await found(files, Object.keys(files))).toEqual(expected)
})

test.each<[readonly string[], Layout, readonly string[]]>([
  [['ann.sh', 'bo.sh', 'cy.pdf'], 'guess', ['ann', 'bo', 'cy']],
  [['ann/a.sh', 'bo/web.yaml', 'README.md'], 'guess', ['ann', 'bo']],
  [['ann.sh', 'bo/a.sh'], 'guess', ['ann', 'bo']],
  [['solution.sh', 'functions.sh'], 'guess', ['in']],
  [['a.sh', 'manifests/web.yaml'], 'guess', ['in']],
  [['ann.yaml', 'bo.yaml'], 'guess', ['in']],
  [['ann.yaml', 'bo.yaml'], 'each', ['ann', 'bo']],
  [['a.sh', 'b.sh'], 'one', ['in']],
])('a folder with %j and the layout %s has the submissions %j', async (names, layout, ids) => {
  const files = Object.fromEntries(names.map((name) => [`in/${name}`, 'x']))
  expect(Object.keys(await found(files, ['in'], layout))).toEqual(ids)
})

test('submissions with the same name are named by their paths', async () => {
  const files = { 'ann/a.sh': '', 'bo/a.sh': '' }
  expect(Object.keys(await found(files, Object.keys(files)))).toEqual(Object.keys(files))
})

test('files of the teacher are listed as skipped, and a path that does not exist is refused', async () => {
  await using folder = await folderWith({ 'ann.sh': '', 'bo.sh': '', 'grades.csv': '' })
  const { skipped } = await findSubmissions([folder.path], 'guess')
  expect(skipped).toEqual([join(folder.path, 'grades.csv')])
  await expect(findSubmissions([join(folder.path, 'no')], 'guess')).rejects.toMatchObject({
    code: 'bad-work',
  })
})

test('a download inside another folder is not taken for the work of one learner', async () => {
  const files = {
    'Lab 3/Ann Lee_1_assignsubmission_file/solution.sh': 'a',
    'Lab 3/Bo Kim_2_assignsubmission_file/b.sh': 'b',
  }
  expect(await found({ 'in.zip': await zipOf(files) }, ['in.zip'])).toEqual({
    'Ann Lee_1': ['solution.sh'],
    'Bo Kim_2': ['b.sh'],
  })
})

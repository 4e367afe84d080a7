/** The tables of docs/kubeadm.md list exactly the commands that pages.test.ts types. This test needs no lab. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { PAGES } from './step.ts'
import { WALKS } from './walks/index.ts'

const manual = readFileSync(new URL('../../docs/kubeadm.md', import.meta.url), 'utf8')

test.each(Object.entries(PAGES))('the table for %s has its commands and results', (page, title) => {
  const steps = WALKS.flatMap((walk) => walk.steps).filter((step) => step.page === page)
  const rows = steps.map(
    ({ command, replaces = command, note = 'works' }) => `| \`${replaces}\` | ${note} |`,
  )
  const section = manual.split(/^#+ /m).find((each) => each.startsWith(`${title}\n`)) ?? ''
  const shown = section.split('\n').filter((line) => line.startsWith('| `'))
  expect(shown.map((line) => line.replace(/ +/g, ' '))).toEqual([...new Set(rows)])
})

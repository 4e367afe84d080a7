import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkoutDir } from '../../lib/paths.ts'
import { figures } from './catalogue.ts'
import { box, machine, structure } from './index.ts'
import { inline, linkedFrom, markup } from './shape.ts'
import { standalone } from './standalone.ts'
import { text } from './text.ts'

const tokens = readFileSync(join(checkoutDir, 'src/site/styles/tokens.css'), 'utf8')
const linesOf = (words: string, room: number): string[] =>
  [...markup(text(words, room).at({ x: 0, y: 0 })).matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(
    ([, line = '']) => line.replace(/<\/?tspan[^>]*>/g, '`'),
  )

test('text wraps at spaces, keeps a number with its unit, and stays code on the next line', () => {
  expect(linesOf('expires after 15 s', 90)).toEqual(['expires after', '15 s'])
  expect(linesOf('run `etcdctl alarm disarm`', 90)).toEqual(['run `etcdctl`', '`alarm disarm`'])
})

test('words stay text', () => {
  const figure = structure({ title: '"<b>', about: '&', rows: [[box('<script>')]] })
  expect(markup(inline(figure))).not.toMatch(/<b>|<script>|"<|& /)
})

test('a link to something that the figure does not have is an error', () => {
  const rows = [[machine('cp-1', ['etcd']), box('lb')]]
  const linked = (to: string) =>
    structure({ title: '', about: '', rows, links: [{ from: 'lb', to }] })
  expect(linked('cp-1/etcd').shapes).not.toEqual([])
  for (const to of ['cp-2', 'cp-1/kubelet']) expect(() => linked(to)).toThrow(`A link names ${to},`)
})

test.each([...figures])(
  '%s has words, a shape for each step, and a file without variables',
  (_, figure) => {
    expect(figure.about.length).toBeGreaterThan(40)
    const file = standalone(figure, tokens)
    const steps = new Set(file.match(/(?<=data-step=")\d+/g)?.map(Number))
    expect(steps).toEqual(new Set(figure.steps.map((_, i) => i + 1)))
    expect(file).not.toMatch(/var\(|NaN|undefined|Infinity/)
  },
)

test('the links of a poster follow the site', () => {
  expect(linkedFrom('https://example.org/ha/', '<a href="/etcd/">')).toBe(
    '<a href="https://example.org/ha/etcd/">',
  )
})

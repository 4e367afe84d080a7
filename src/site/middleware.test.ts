import type { APIContext } from 'astro'
import { expect, test } from 'vitest'
import { onRequest } from './middleware.ts'

async function served(body: string, type: string): Promise<string> {
  const next = async () => new Response(body, { headers: { 'content-type': type } })
  const response = await onRequest({} as APIContext, next)
  return response ? response.text() : ''
}

test('a browser that translates a page does not translate its commands', async () => {
  const page = '<p>Run <code>lab kill</code>:</p><pre class="x">lab</pre><kbd>Esc</kbd><codes>'
  expect(await served(page, 'text/html; charset=utf-8')).toBe(
    '<p>Run <code translate="no">lab kill</code>:</p><pre translate="no" class="x">lab</pre><kbd translate="no">Esc</kbd><codes>',
  )
  expect(await served('{"a":"<code>"}', 'application/json')).toBe('{"a":"<code>"}')
})

test('the keyboard can reach a table and a block of code, to scroll them', async () => {
  expect(await served('<pre data-language="bash">', 'text/html')).toContain('tabindex="0"')
  expect(await served('<table><tr>', 'text/html')).toBe('<table tabindex="0"><tr>')
})

test('a short name with a hyphen is not wrapped, but a command is', async () => {
  const long = 'kube-controller-manager'
  const page = `<code>cp-1</code><code>ssh cp-1</code><code>${long}</code><code>etcd</code>`
  const whole = (await served(page, 'text/html')).matchAll(/data-whole>([^<]*)/g)
  expect([...whole].map(([, name]) => name)).toEqual(['cp-1'])
})

test('the cells of a table of sentences know their columns, and a table of numbers stays as it is', async () => {
  const head = '<tr><th>part</th><th align="left">its <code>"job"</code></th><th>if lost</th></tr>'
  const table = (last: string) =>
    `<table>${head}<tr><td>a</td><td>b</td><td>${last}</td></tr></table>`
  const prose = await served(table('word '.repeat(20)), 'text/html')
  expect(prose).toContain('<table data-stacked tabindex="0">')
  expect(prose.match(/(?<=data-column=")[^"]*/g)).toEqual([
    'part',
    'its &quot;job&quot;',
    'if lost',
  ])
  expect(await served(table('3'), 'text/html')).not.toContain('data-')
})

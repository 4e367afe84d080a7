import fc from 'fast-check'
import type { ElementContent } from 'hast'
import { toHtml } from 'hast-util-to-html'
import { h } from 'hastscript'
import { expect, test } from 'vitest'
import { groupWords } from './code-words.ts'

const html = (nodes: ElementContent[]) => toHtml({ type: 'root', children: nodes })

test('a word stays together across tokens, and a token with several words is cut', () => {
  expect(html(groupWords([h('i', 'get -l k8s-app'), h('b', '=kube-dns')]))).toBe(
    '<i>get</i><i> </i><span data-word=""><i>-l</i></span><i> </i>' +
      '<span data-word=""><i>k8s-app</i><b>=kube-dns</b></span>',
  )
})

test('the text of any code stays the same', () => {
  const token = fc.string({ unit: fc.constantFrom('a', '-', '<', ' ', '\n', '\t') })
  const text = (nodes: ElementContent[]) => html(nodes).replaceAll(/<[^>]*>/g, '')
  fc.assert(
    fc.property(fc.array(token), (tokens) => {
      const nodes = tokens.map((each) => h('i', each))
      expect(text(groupWords(nodes))).toBe(text(nodes))
    }),
  )
})

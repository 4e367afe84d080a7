/**
 * Keeps each word of a code block in one piece. A browser would also wrap after the hyphen in `k8s-app=kube-dns`, and a
 * reader who types what they see would type another command.
 */
import type { ElementContent } from 'hast'

/** Matches text that needs no element: spaces, and words in which a browser finds no place to wrap. */
const SAFE = /^(\s*|\w+|.)$/

/** Puts each word into a `span[data-word]`. A word may consist of several highlighted tokens, which keep their colours. */
export function groupWords(nodes: readonly ElementContent[]): ElementContent[] {
  const runs: ElementContent[][] = []
  for (const piece of nodes.flatMap(piecesOf)) {
    const run = runs.at(-1)
    if (run?.[0] && isSpace(run[0]) === isSpace(piece)) run.push(piece)
    else runs.push([piece])
  }
  return runs.flatMap((children): ElementContent[] =>
    SAFE.test(children.map(textOf).join(''))
      ? children
      : [{ type: 'element', tagName: 'span', properties: { dataWord: '' }, children }],
  )
}

/** Cuts a node into copies, each of which has only spaces or no space. */
function piecesOf(node: ElementContent): ElementContent[] {
  if (!/\s\S|\S\s/.test(textOf(node))) return [node]
  if (node.type === 'element')
    return node.children.flatMap(piecesOf).map((piece) => ({ ...node, children: [piece] }))
  return (textOf(node).match(/\s+|\S+/g) ?? []).map((value) => ({ type: 'text', value }))
}

const isSpace = (node: ElementContent): boolean => textOf(node).trim() === ''

function textOf(node: ElementContent): string {
  if (node.type === 'element') return node.children.map(textOf).join('')
  return node.type === 'text' ? node.value : ''
}

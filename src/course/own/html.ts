/** Changes a parsed page. Texts are added as text nodes, so they are escaped when the page is written. */
import type { Element, ElementContent, Nodes, Parents, Properties } from 'hast'
import { select, selectAll } from 'hast-util-select'
import { HalabError } from '../../lib/errors.ts'

/** The first element that matches. Throws `no-site`, because the page must then be from another version of halab. */
export function one(tree: Parents, selector: string): Element {
  const found = select(selector, tree)
  if (found) return found
  throw new HalabError('no-site', `A page of the built site has no ${selector}`, {
    hint: 'Build the site again with `npm run site`, or install halab again.',
  })
}

export function setText(tree: Parents, selector: string, value: string): void {
  one(tree, selector).children = [{ type: 'text', value }]
}

/** Sets properties of all elements that match, if there are any. */
export function setProperties(tree: Parents, selector: string, properties: Properties): void {
  for (const each of selectAll(selector, tree)) Object.assign(each.properties, properties)
}

/** Removes all elements that match, if there are any. */
export function remove(tree: Parents, selector: string): void {
  const found = new Set(selectAll(selector, tree))
  if (found.size > 0) replace(tree, (element) => (found.has(element) ? [] : undefined))
}

/** Replaces all elements that match by copies of the first one, and calls `fill` for each copy and its item. */
export function repeat<T>(
  tree: Parents,
  selector: string,
  items: readonly T[],
  fill: (copy: Element, item: T, index: number) => void,
): void {
  const first = one(tree, selector)
  const found = new Set(selectAll(selector, tree))
  const copies = items.map((item, index) => {
    const copy = structuredClone(first)
    fill(copy, item, index)
    return copy
  })
  replace(tree, (element) => (element === first ? copies : found.has(element) ? [] : undefined))
}

/** Like `repeat`, but the elements that match stay, and the copies follow them. `index` counts on from them. */
export const append: typeof repeat = (tree, selector, items, fill) => {
  const first = one(tree, selector)
  const found = selectAll(selector, tree)
  const copies = items.map((item, index) => {
    const copy = structuredClone(first)
    fill(copy, item, found.length + index)
    return copy
  })
  replace(tree, (element) => (element === found.at(-1) ? [element, ...copies] : undefined))
}

/** Replaces the elements for which `by` returns a list. */
function replace(tree: Parents, by: (element: Element) => ElementContent[] | undefined): void {
  tree.children = (tree.children as ElementContent[]).flatMap((child) => {
    if (child.type !== 'element') return [child]
    const instead = by(child)
    if (!instead) replace(child, by)
    return instead ?? [child]
  })
}

export function textOf(node: Nodes): string {
  if (node.type === 'text') return node.value
  return 'children' in node ? node.children.map(textOf).join('') : ''
}

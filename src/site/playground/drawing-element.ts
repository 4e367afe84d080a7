/** The drawing of a choice, as an element. */
import type { Choice } from '../../wire/playground/index.ts'
import { el, svg } from '../elements/dom.ts'
import { type Shape, inline } from '../figures/shape.ts'
import { drawingOf } from './drawing.ts'

export const drawingElement = (choice: Choice): HTMLElement =>
  el('div', { class: 'play-drawing', translate: 'no' }, elementOf(inline(drawingOf(choice))))

function elementOf(node: Shape | string): Node | string {
  return typeof node === 'string'
    ? node
    : svg(node.tag, node.attributes, ...node.children.map(elementOf))
}

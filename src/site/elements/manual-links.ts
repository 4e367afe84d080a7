/** Shows the pages of the manual that a message names as links. */
import { coded, el } from './dom.ts'

/** What `manualPage` writes. The group is the page's address. */
const NAMED_PAGE = /(\/manual\/[a-z-]+\/) \(docs\/[a-z-]+\.md\)/g
const LABEL = 'the manual'

/** Like `setWords`. The links open a new tab, so that the reader keeps the page. */
export function setLinkedText(element: Element, text: string): void {
  if (element.textContent === text.replaceAll(NAMED_PAGE, LABEL).replaceAll('`', '')) return
  const parts = text
    .split(NAMED_PAGE)
    .flatMap((part, index) =>
      index % 2 === 0 ? coded(part) : [el('a', { href: part, target: '_blank' }, LABEL)],
    )
  element.replaceChildren(...parts)
}

/** Leads an address with a `#heading` to the place where that heading is now. */
import { onPage } from '../lab-state/page.ts'

function forward() {
  const moved = document.querySelector<HTMLElement>('[data-moved]')?.dataset.moved ?? '{}'
  const hrefs = new Map(Object.entries(JSON.parse(moved) as Readonly<Record<string, string>>))
  const href = hrefs.get(location.hash)
  if (href) location.replace(href.replace('#', () => `${location.search}#`))
}

onPage(forward, new AbortController().signal)

/** Leads an address with a `#heading` to the place where that heading is now. */
import { onPage } from '../lab-state/page.ts'

function forward() {
  const moved = document.querySelector<HTMLElement>('[data-moved]')?.dataset.moved ?? '{}'
  const hrefs = new Map(Object.entries(JSON.parse(moved) as Readonly<Record<string, string>>))
  const href = hrefs.get(location.hash)
  if (!href) return
  const state: unknown = history.state
  location.replace(href.replace('#', () => `${location.search}#`))
  // A jump within the page clears the state, without which the router ignores Back.
  if (href.startsWith('#')) history.replaceState(state, '')
}

onPage(forward, new AbortController().signal)

/** Leads an address with a `#heading` to the later part of the lesson that has this heading now. */

function forward() {
  const moved = document.querySelector<HTMLElement>('[data-moved]')?.dataset.moved ?? '{}'
  const hrefs = new Map(Object.entries(JSON.parse(moved) as Readonly<Record<string, string>>))
  const href = hrefs.get(location.hash)
  if (href) location.replace(`${href}${location.search}${location.hash}`)
}

// The router sends this event for the first page, too.
document.addEventListener('astro:page-load', forward)

/** Finds text that a browser draws outside its box or its figure, or on top of other text. Runs in the page. */
export function figureFaults(figures: Element[]): string[] {
  const SLACK = 1.5
  const within = (inner: DOMRect, outer: DOMRect): boolean =>
    inner.left >= outer.left - SLACK &&
    inner.right <= outer.right + SLACK &&
    inner.top >= outer.top - SLACK &&
    inner.bottom <= outer.bottom + SLACK
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3 * SLACK
  return figures.flatMap((figure) => {
    const boxes = [...figure.querySelectorAll('[data-box] > rect:first-child')]
    const texts = [...figure.querySelectorAll('text')].map((text) => ({
      words: text.textContent,
      area: text.getBoundingClientRect(),
      own: text.closest('[data-box]')?.firstElementChild ?? figure,
    }))
    return texts.flatMap(({ words, area, own }, i) => [
      ...(within(area, own.getBoundingClientRect()) ? [] : [`"${words}" does not fit`]),
      ...(boxes.some((box) => box !== own && overlap(area, box.getBoundingClientRect()))
        ? [`"${words}" lies on a box`]
        : []),
      ...texts
        .slice(0, i)
        .filter((other) => overlap(area, other.area))
        .map((other) => `"${words}" lies on "${other.words}"`),
    ])
  })
}

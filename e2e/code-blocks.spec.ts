/** How the code blocks of lessons wrap. */
import { expect, test } from './support/test.ts'

/** Runs in the page. Returns the words that are on more than one line, although one line has room for them. */
function brokenWords(lines: Element[]): string[] {
  return lines.flatMap((line) => {
    const letters: { letter: string; box: DOMRect }[] = []
    const texts = document.createTreeWalker(line, NodeFilter.SHOW_TEXT)
    for (let text = texts.nextNode(); text; text = texts.nextNode())
      for (const [at, letter] of (text.nodeValue ?? '').split('').entries()) {
        const range = new Range()
        range.setStart(text, at)
        range.setEnd(text, at + 1)
        letters.push({ letter, box: range.getBoundingClientRect() })
      }
    const { paddingLeft, paddingRight } = getComputedStyle(line)
    const room = line.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight)
    const all = letters.map(({ letter }) => letter).join('')
    return [...all.matchAll(/\S+/g)].flatMap(({ 0: word, index }) => {
      const boxes = letters.slice(index, index + word.length).map(({ box }) => box)
      const isBroken = boxes.some(({ top }) => boxes[0] && top >= boxes[0].bottom)
      return isBroken && boxes.reduce((sum, { width }) => sum + width, 0) < room ? [word] : []
    })
  })
}

for (const width of [1440, 390])
  test(`at ${width} px, code wraps only between words, and only a phone scrolls it`, async ({
    page,
    halab,
  }) => {
    await page.setViewportSize({ width, height: 900 })
    await page.goto(await halab.link('/production/three-machines/'))
    await page.evaluate(async () => {
      for (const fold of document.querySelectorAll('details')) fold.open = true
      await document.fonts.ready
    })
    const lines = page.locator('.ec-line .code')
    await expect(lines.filter({ hasText: 'k8s-app=kube-dns' }).first()).toBeVisible()
    expect(await lines.evaluateAll(brokenWords)).toEqual([])
    const tooWide = await page
      .locator('.expressive-code pre')
      .evaluateAll((blocks) => blocks.filter((each) => each.scrollWidth > each.clientWidth).length)
    expect(tooWide > 0).toBe(width === 390)
  })

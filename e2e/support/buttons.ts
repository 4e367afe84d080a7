/** Finds every visible button, and checks whether something covers it. */
import { expect, type Locator, type Page } from '@playwright/test'

export interface SeenButton {
  readonly name: string
  readonly button: Locator
}

/** Finds the buttons that were not found before. Each button is marked, so that it can be found again. */
export async function newButtons(page: Page): Promise<readonly SeenButton[]> {
  const names = await page.evaluate(() => {
    const isSeen = (element: HTMLElement) =>
      element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      element.getBoundingClientRect().width > 1
    // Some marked buttons may be gone, so the highest mark counts, not their number.
    const marks = [...document.querySelectorAll<HTMLElement>('[data-seen]')]
    const marked = Math.max(0, ...marks.map(({ dataset }) => Number(dataset['seen'])))
    return [...document.querySelectorAll<HTMLButtonElement>('button, summary, [role=button]')]
      .filter((button) => isSeen(button) && !button.disabled && !button.dataset['seen'])
      .map((button, index) => {
        button.dataset['seen'] = String(marked + index + 1)
        const words = button.ariaLabel ?? (button.textContent.trim() || button.title)
        return [button.dataset['seen'], words.replace(/\s+/g, ' ')] as const
      })
  })
  return names.map(([seen, name]) => ({ name, button: page.locator(`[data-seen="${seen}"]`) }))
}

/** Clicks the middle of the button. Throws if something else covers a part of it. */
export async function press({ name, button }: SeenButton) {
  const over = await button.evaluate((element) => {
    element.scrollIntoView({ block: 'center', behavior: 'instant' })
    const { left, top, width, height } = element.getBoundingClientRect()
    const shares = [0.2, 0.5, 0.8]
    const hits = shares.flatMap((x) =>
      shares.map((y) => document.elementFromPoint(left + x * width, top + y * height)),
    )
    const strange = hits.filter((hit) => !element.contains(hit))
    return strange.map((hit) => (hit ? `${hit.tagName}.${hit.className}` : 'out of sight'))
  })
  expect(over, `covers “${name}”`).toEqual([])
  // This is a real mouse click. Playwright waits until the button has stopped moving.
  await button.click()
}

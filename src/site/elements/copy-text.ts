/** Copies text and returns whether that worked: the clipboard is not available over plain HTTP or without the focus. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    // Browsers allow `copyBySelection` only for a moment after a click or a key press.
    return navigator.userActivation.isActive && copyBySelection(text)
  }
}

/**
 * Copies text by selecting it in an invisible field. `execCommand` is deprecated, but there is no other way to copy
 * over plain HTTP.
 */
function copyBySelection(text: string): boolean {
  const focused = document.activeElement
  const field = document.createElement('textarea')
  field.value = text
  field.readOnly = true
  field.style.cssText = 'position:fixed;inset:0 auto auto 0;opacity:0'
  document.body.append(field)
  field.select()
  // oxlint-disable-next-line typescript/no-deprecated
  const isCopied = document.execCommand('copy')
  field.remove()
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
  return isCopied
}

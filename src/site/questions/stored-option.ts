/** Returns the present text of a stored option, which may have been reworded since it was chosen. */
export function presentText(question: Element, stored: string): string {
  const option = question.querySelector(`[data-formerly="${CSS.escape(stored)}"]`)
  return option?.getAttribute('value') ?? option?.getAttribute('data-item') ?? stored
}

/** Returns the present text of a stored option, which may have been reworded since it was chosen. */
export function presentText(question: Element, stored: string): string {
  const option = [...question.querySelectorAll<HTMLElement>('[data-formerly]')].find(
    ({ dataset }) => dataset['formerly']?.split('\n').includes(stored),
  )
  return option?.getAttribute('value') ?? option?.getAttribute('data-item') ?? stored
}

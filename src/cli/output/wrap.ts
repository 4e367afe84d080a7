import type { Output } from './io.ts'
import { textWidth } from './text-width.ts'

/**
 * Breaks a text between its words, so that a terminal does not break it inside one. Each line begins with `indent`. In a
 * pipe, the text stays one line, so that scripts can search it.
 */
export function wrapped(text: string, { isTTY, columns }: Output, indent = ''): string {
  if (!isTTY || !columns) return indent + text
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1) ?? ''} ${word}`
    if (lines.length > 0 && textWidth(longer) < columns) lines[lines.length - 1] = longer
    else lines.push(indent + word)
  }
  return lines.join('\n')
}

/** Splits a command line into its simple commands, as far as people type them to look at something. */

export interface SimpleCommand {
  /** Without their quotes. An expansion stays in its word as `$`. */
  readonly words: readonly string[]
  /** The command whose output this one reads. */
  readonly piped?: SimpleCommand
}

/** Output that goes nowhere, or to another stream. */
const HARMLESS_REDIRECT = /^(?:[12&]?>>? ?\/dev\/null|[12]?>&[12])(?![^\s;&|)])/
const SEPARATOR = /^(?:&&|\|\||[;\n&()]|\|)/
const PART = /^(?:'([^']*)'|\\([^])|([^\s'"\\;&|()<>`$]+)|\$\{?\w+\}?|\$[?$])/

/**
 * All commands of the line, including those in `$(…)`. Null if the line has anything else, such as a redirection into a
 * file, a here-document or a function.
 */
export function simpleCommands(line: string): SimpleCommand[] | null {
  const commands: SimpleCommand[] = []
  let rest = line

  /** Reads commands up to the end of the line, or through the `)` of a substitution. */
  function readList(isNested: boolean): boolean {
    let words: string[] = []
    let piped: SimpleCommand | undefined
    for (;;) {
      rest = rest.replace(/^(?:[ \t]|\\\n)+/, '').replace(/^#.*/, '')
      const [separator] = SEPARATOR.exec(rest.replace(HARMLESS_REDIRECT, ' ')) ?? []
      if (rest === '' || separator) {
        const command = { words, ...(piped && { piped }) }
        if (words.length > 0) commands.push(command)
        if (words.length > 0 || separator !== '\n') piped = separator === '|' ? command : undefined
        words = []
        rest = rest.slice(separator?.length)
        if (!separator) return !isNested
        if (separator === '(' || separator === ')') return isNested && separator === ')'
      } else if (HARMLESS_REDIRECT.test(rest)) rest = rest.replace(HARMLESS_REDIRECT, '')
      else {
        const word = readWord()
        if (word === null) return false
        words.push(word)
      }
    }
  }

  function readWord(): string | null {
    let word: string | null = null
    let isQuoted = false
    for (;;) {
      const part = (isQuoted && /^()()([^"\\`$]+|\$(?![\w({[]))/.exec(rest)) || PART.exec(rest)
      if (rest.startsWith('"')) {
        isQuoted = !isQuoted
        rest = rest.slice(1)
        word ??= ''
      } else if (rest.startsWith('$(')) {
        rest = rest.slice(2)
        if (!readList(true)) return null
        word = `${word ?? ''}$`
      } else if (part) {
        rest = rest.slice(part[0].length)
        word = (word ?? '') + (part[3] ?? part[1] ?? part[2] ?? '$')
      } else return isQuoted ? null : word
    }
  }

  return readList(false) ? commands : null
}

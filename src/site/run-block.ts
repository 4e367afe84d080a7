/**
 * A block of commands as its fence describes it: where it runs, whether Enter
 * is pressed, and the expected outcome. The page makes a button from the
 * first two. The outcome is not rendered; the test of the lessons checks it.
 *
 *   ```bash run expect="cp-\d" exit=1          the output matches, the last command exits with 1
 *   ```bash run until="3/3"                    it is run again until the output matches
 *   ```bash paste until="Running" timeout=60   it keeps running; Ctrl-C once the output matches
 */

export interface RunBlock {
  readonly node: string
  /** True if Enter is pressed after the commands. False for `paste`, where the reader presses Enter. */
  readonly enter: boolean
  /** The commands without comment lines, which are only for the reader. */
  readonly commands: string
  readonly outcome: BlockOutcome
}

export interface BlockOutcome {
  /**
   * Pattern that the output must match, or null if any output is right. It is a multi-line pattern, so `^` and `$`
   * match at the ends of lines.
   */
  readonly expect: RegExp | null
  /** Exit status of the last command; the commands before it must exit with 0. No fence can say `any`. */
  readonly exit: number | 'any'
  readonly until: RegExp | null
  /** Time limit for the block in the test of the lessons. Null for the test's default. */
  readonly timeoutSeconds: number | null
}

/** The words of a fence, as Expressive Code reads them. */
export interface FenceWords {
  getString(key: string): string | undefined
  getBoolean(key: string): boolean | undefined
  getRegExp(key: string): RegExp | undefined
}

/**
 * Parses a fenced block. Returns null for a block that is only shown. Throws an error that names the wrong word of the
 * fence.
 */
export function runBlockOf(code: string, words: FenceWords): RunBlock | null {
  const node = words.getString('run') ?? words.getString('paste')
  const paste = words.getBoolean('paste') ?? words.getString('paste') !== undefined
  if (node === undefined && !paste && !words.getBoolean('run')) return null
  return {
    node: node ?? 'workstation',
    enter: !paste,
    commands: commandsOnly(code),
    outcome: {
      expect: pattern(words, 'expect'),
      until: pattern(words, 'until'),
      exit: whole(words, 'exit') ?? 0,
      timeoutSeconds: whole(words, 'timeout'),
    },
  }
}

/** The words under which a folded block is hidden. */
export const FOLD_LABEL = 'Show the command'

/** True if the fence has the word `fold`: the reader tries the task first, and opens the block only to get help. */
export function isFolded(words: FenceWords): boolean {
  return words.getBoolean('fold') ?? false
}

/**
 * Removes comment lines: they are for the reader, and the shell does not need them. After a here-document or a quoted
 * text of several lines has begun, a line with `#` may be data, so all further lines stay. The shell ignores those that
 * are comments.
 */
function commandsOnly(code: string): string {
  const kept: string[] = []
  let mayBeData = false
  for (const line of code.split('\n')) {
    if (!mayBeData && /^\s*#/.test(line)) continue
    kept.push(line)
    mayBeData ||=
      /(?<!<)<<(?!<)/.test(line) || /['"]/.test(line.replace(/\\.|'[^']*'|"(\\.|[^"\\])*"/g, ''))
  }
  return kept.join('\n').trim()
}

function pattern(words: FenceWords, key: string): RegExp | null {
  const source = words.getString(key) ?? words.getRegExp(key)?.source
  if (source === undefined) return null
  try {
    return new RegExp(source, 'm')
  } catch (cause) {
    throw new Error(`${key}="${source}" is not a regular expression`, { cause })
  }
}

function whole(words: FenceWords, key: string): number | null {
  const text = words.getString(key)
  if (text === undefined) return null
  if (!/^\d{1,4}$/.test(text)) throw new Error(`${key}=${text} is not a whole number`)
  return Number(text)
}

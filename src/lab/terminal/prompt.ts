/**
 * Finds the shell's prompt by the marks that the shell prints (OSC 133; `src/lab/blueprint/shell-files.ts` defines them).
 * Whether something was typed there is read from the screen, so a line that was typed and deleted again counts as
 * empty.
 */
import type { IMarker, Terminal } from '@xterm/headless'

/**
 * `unmarked`: no shell has printed a mark yet. `busy`: a command has started, and no prompt has followed. `empty`: the
 * shell is at a prompt, and nothing is typed there. `written`: something is typed there.
 */
type PromptState = 'unmarked' | 'busy' | 'empty' | 'written'

export interface Prompt {
  readonly state: PromptState
  /**
   * Process ID of the shell that printed the last prompt. It is 0 if it is unknown, or if the shell is on another
   * machine, e.g. after `ssh`.
   */
  readonly shell: number
  /** How many commands have started. */
  readonly commands: number
  /** Call this before keys reach the shell. What a background job has printed at the prompt is then no part of the line. */
  expectKeys(): void
}

/** Longer marks are ignored. A shell's marks are shorter than this, but xterm accepts ten million characters. */
const MARK_CHARS = 200

/** What a person does at a shell. */
export interface ShellEvents {
  /** A command line starts. `host` is the shell's machine, if the shell has named it. */
  entered(line: string, host?: string): void
  /** Keys were pressed while it runs. `isInterrupt` means Ctrl+C alone. */
  keys(isInterrupt?: boolean): void
  /** The shell is back at its prompt. */
  ended(): void
}

export function followPrompt(terminal: Terminal, events?: ShellEvents): Prompt {
  let phase: 'unmarked' | 'busy' | 'reading' = 'unmarked'
  let shell = 0
  /** Host of the first shell. Process IDs of other hosts mean nothing here. */
  let home = ''
  let where = ''
  let commands = 0
  let row: IMarker | undefined
  let column = 0
  /** Whether the prompt ends at the edge of the window. Then readline may have moved the cursor to the next line. */
  let isLineFull = false
  let hasKeys = false

  function beginLine(): void {
    row?.dispose()
    row = terminal.registerMarker(0)
    column = terminal.buffer.active.cursorX
    isLineFull = column >= terminal.cols
  }

  terminal.parser.registerOscHandler(133, (text) => {
    if (text.length > MARK_CHARS) return true
    const [mark, ...facts] = text.split(';')
    if (mark === 'A') {
      const { host, pid } = shellNamed(facts)
      home ||= host
      where = host
      if (phase === 'busy') events?.ended()
      shell = host === home ? pid : 0
    } else if (mark === 'B') {
      beginLine()
      hasKeys = false
      phase = 'reading'
    } else if (mark === 'C') {
      if (phase === 'reading')
        events?.entered(enteredLine(terminal, row?.line ?? -1, column), where)
      phase = 'busy'
      commands += 1
    }
    return true
  })

  /**
   * Whether nothing is typed at the prompt: the cursor is where the prompt ended, and there is nothing to its right.
   */
  const isEmpty = () => {
    const { active } = terminal.buffer
    const { cursorX } = active
    const at = active.baseY + active.cursorY
    if (active.type === 'alternate' || !row) return false
    const isAtEnd = at === row.line && cursorX === column
    const isBelow = isLineFull && at === row.line + 1 && cursorX === 0
    if (!isAtEnd && !isBelow) return false
    return active.getLine(at)?.translateToString(true, cursorX).trim() === ''
  }

  return {
    expectKeys() {
      const { active } = terminal.buffer
      const at = active.baseY + active.cursorY
      const isBelow = row && at > row.line && active.cursorX === 0 && !active.getLine(at)?.isWrapped
      if (phase === 'reading' && !hasKeys && isBelow) beginLine()
      hasKeys = true
    },
    get state() {
      if (phase !== 'reading') return phase
      return isEmpty() ? 'empty' : 'written'
    },
    get shell() {
      return shell
    },
    get commands() {
      return commands
    },
  }
}

/**
 * Reads what the screen shows between the prompt and the cursor. So text that was not echoed, such as a password, is
 * never read. Empty if the prompt has left the screen.
 */
function enteredLine({ buffer: { active }, cols }: Terminal, row: number, column: number): string {
  let text = ''
  for (let y = row; row >= 0 && y < active.baseY + active.cursorY; y += 1) {
    const line = active.getLine(y)
    const isFull = active.getLine(y + 1)?.isWrapped || line?.translateToString(true).length === cols
    const shown = line?.translateToString(!isFull, y === row ? column : 0, cols) ?? ''
    // `> ` is the prompt of a line that continues.
    text += (text.endsWith('\n') ? shown.replace(/^> /, '') : shown) + (isFull ? '' : '\n')
  }
  return text.trimEnd()
}

/** Finds `aid=HOST:PID` among the fields of a mark. */
function shellNamed(facts: readonly string[]) {
  const [, host = '', pid = 0] = /^aid=([\w.-]{1,64}):(\d{1,9})$/.exec(facts.join(';')) ?? []
  return { host, pid: Number(pid) }
}

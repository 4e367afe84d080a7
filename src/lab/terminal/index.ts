/** lab-term.v1: codec, ring buffer and session of a terminal. The caller provides the transport. */
export type { TerminalClient } from './attachment.ts'
export type { Transport } from './client-stream.ts'
export { createTerminalSession, type TerminalSession } from './session.ts'
export type { ShellEvents } from './prompt.ts'

/** The last step of a restore. The state folder may be a mount point, so it cannot be replaced in one step. */
import { existsSync, readdirSync, renameSync, rmdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { RESTORED } from './names.ts'

/** Moves a checked backup into place, if there is one. The server calls this too, in case `restore` was killed. */
export function finishRestore(state: string): void {
  if (existsSync(join(state, RESTORED))) moveInto(join(state, RESTORED), state)
}

function moveInto(from: string, to: string): void {
  for (const name of readdirSync(from)) {
    const [source, target] = [join(from, name), join(to, name)]
    if (statSync(target, { throwIfNoEntry: false })?.isDirectory()) moveInto(source, target)
    else renameSync(source, target)
  }
  rmdirSync(from)
}

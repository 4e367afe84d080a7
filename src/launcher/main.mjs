#!/usr/bin/env node
// @ts-check
/**
 * The launcher: `npm start`, `./halab` and the package's command. It runs a command on this machine or in halab's
 * container, and first installs what that needs. This folder is plain JavaScript without any package, because it runs on the
 * user's own Node 20 under Linux, macOS and Windows, when nothing is installed yet.
 */
import { readCommandLine } from './command-line.mjs'
import { choosePlace } from './choose-place.mjs'
import { report } from './messages.mjs'
import { runNatively } from './native.mjs'

const words = process.argv.slice(2)
try {
  const line = readCommandLine(words)
  const engine = await choosePlace(line)
  if (engine === undefined) await runNatively(line.words)
  else {
    const { runInContainer } = await import('./container/run.mjs')
    process.exitCode = await runInContainer(engine, line)
  }
} catch (error) {
  process.exitCode = report(error, words)
}

// @ts-check
/**
 * Decides whether a command runs on this machine or in halab's container. Labs and progress are in one of the two places,
 * so the choice is remembered, and later commands follow it.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ENGINES, findEngine, isEngineName } from './container/engine.mjs'
import { stateDir } from './folders.mjs'
import { LaunchError, note } from './messages.mjs'
import { whyNoLabs } from './native.mjs'

/**
 * @typedef {import('./command-line.mjs').CommandLine} CommandLine
 * @typedef {import('./container/engine.mjs').EngineName} EngineName
 */

const STARTS_LABS = ['serve', 'join', 'up', 'grade', 'verify', 'lessons']
/** After these commands, labs keep running. So only these commands change what is remembered. */
const LEAVES_LABS = ['serve', 'join', 'up']
/** @type {Readonly<Record<string, string>>} */
const SYSTEMS = { darwin: 'macOS', win32: 'Windows' }

/**
 * Returns the container engine that is to run the command, or undefined for this machine.
 * @param {CommandLine} line @returns {Promise<EngineName | undefined>}
 */
export async function choosePlace(line) {
  if (process.env.HALAB_IN_CONTAINER === '1') return undefined
  const last = remembered()
  const place = line.place ?? placeIn(process.env.HALAB_PLACE)
  const leavesLabs = LEAVES_LABS.includes(line.command) && !line.isHelp
  if (place === 'native') {
    if (leavesLabs && line.place) leaveContainer(last)
    return undefined
  }
  if (place === undefined && last === 'native') return undefined
  const engine = await engineFor(line, place, isEngineName(last) ? last : undefined)
  if (engine && engine !== last && leavesLabs && (line.place || !place)) remember(engine)
  return engine
}

/**
 * @param {CommandLine} line @param {'container' | undefined} place @param {EngineName | undefined} last
 * @returns {Promise<EngineName | undefined>}
 */
async function engineFor({ command, isHelp }, place, last) {
  const startsLabs = STARTS_LABS.includes(command) && !isHelp
  /** @param {EngineName} engine @param {string} why */
  const chosen = (engine, why) => {
    if (startsLabs && !(last && command === 'up'))
      note(`halab runs in a ${ENGINES[engine]} container, ${why}.`)
    return engine
  }
  // The progress is in a volume of the last engine, so no other engine is tried.
  if (last) return chosen(last, 'as it did last time; --native changes that')
  if (place) {
    const found = await findEngine()
    if (found instanceof LaunchError) throw found
    return chosen(found.name, 'as you asked')
  }
  if (isHelp || (process.platform === 'linux' && !startsLabs)) return undefined
  const obstacle = await obstacleHere()
  if (obstacle === undefined) return undefined
  const found = await findEngine()
  if (found instanceof LaunchError) {
    // On Linux, the command itself reports what is missing.
    if (startsLabs && process.platform !== 'linux')
      note(`Lessons and recordings work, but no labs: ${found.message}.\n  ${found.hint}`)
    return undefined
  }
  return found.forbidsNamespaces ? undefined : chosen(found.name, `because ${obstacle}`)
}

/** Why labs cannot run on this machine; undefined if they can. */
async function obstacleHere() {
  const { platform } = process
  if (platform === 'linux') return whyNoLabs()
  return `labs need Linux, and this is ${SYSTEMS[platform] ?? platform}`
}

/** @param {string | undefined} value */
function placeIn(value) {
  if (!value) return undefined
  if (value === 'native' || value === 'container') return value
  throw new LaunchError('usage', `HALAB_PLACE is ${value}`, 'Set it to native or to container.')
}

const placeFile = () => join(stateDir(), 'place')

/** @returns {string | undefined} `native`, or the name of an engine */
function remembered() {
  try {
    return readFileSync(placeFile(), 'utf8').trim()
  } catch {
    return undefined
  }
}

/** @param {string | undefined} last */
function leaveContainer(last) {
  if (isEngineName(last))
    note(
      'halab runs on this machine from now on. --container returns to the container, which has your progress so far.',
    )
  // On Linux this is the default, so nothing has to be remembered.
  if (process.platform !== 'linux') remember('native')
  else if (last !== undefined) rmSync(placeFile(), { force: true })
}

/** @param {EngineName | 'native'} place */
function remember(place) {
  try {
    mkdirSync(stateDir(), { recursive: true, mode: 0o700 })
    writeFileSync(placeFile(), `${place}\n`)
  } catch (error) {
    const flag = place === 'native' ? '--native' : '--container'
    note(`This choice cannot be saved, so add ${flag} to your next commands. ${String(error)}`)
  }
}

// @ts-check
/**
 * Decides whether a command runs on this machine or in halab's container. Labs and progress are in one of the two places,
 * so the choice is remembered, and later commands follow it.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ENGINES, findEngine, isEngineName, isInstalled } from './container/engine.mjs'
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
  if (place === 'native') {
    if (line.place && leavesLabs(line)) leaveContainer(last)
    return undefined
  }
  if (place === undefined && line.isHelp) return undefined
  /** @param {string} where */
  const tell = (where) => startsLabs(line) && note(`halab runs ${where}.`)
  if (place === undefined && last === 'native') {
    tell('on this machine, as it did last time; --container changes that')
    return undefined
  }
  // The progress is in a volume of the last engine, so no other one is tried while that is installed.
  if (isEngineName(last) && (!startsLabs(line) || (await isInstalled(last)))) {
    tell(`in a ${ENGINES[last]} container, as it did last time; --native changes that`)
    return last
  }
  const why = place ? 'as you asked' : await reasonForContainer(line)
  if (why === undefined) return undefined
  const found = await findEngine()
  if (found instanceof LaunchError) {
    if (place) throw found
    // On Linux, the command itself reports what is missing.
    if (startsLabs(line) && process.platform !== 'linux')
      note(`Lessons and recordings work, but no labs: ${found.message}.\n  ${found.hint}`)
    return undefined
  }
  if (!place && found.forbidsNamespaces) return undefined
  tell(`in a ${ENGINES[found.name]} container, ${why}`)
  return found.name
}

/**
 * Call this when the container is running. A choice that has not worked must not hold for later commands.
 * @param {EngineName} engine @param {CommandLine} line
 */
export function rememberContainer(engine, line) {
  const isChoice = line.place !== undefined || !process.env.HALAB_PLACE
  if (isChoice && leavesLabs(line) && engine !== remembered()) remember(engine)
}

/** @param {CommandLine} line */
const startsLabs = ({ command, isHelp }) => STARTS_LABS.includes(command) && !isHelp
/** @param {CommandLine} line */
const leavesLabs = ({ command, isHelp }) => LEAVES_LABS.includes(command) && !isHelp

/** @param {CommandLine} line @returns {Promise<string | undefined>} undefined if the command should run on this machine */
async function reasonForContainer(line) {
  const { platform } = process
  if (platform !== 'linux')
    return `because labs need Linux, and this is ${SYSTEMS[platform] ?? platform}`
  const obstacle = startsLabs(line) ? await whyNoLabs() : undefined
  // If labs have run here before, the user's progress is here, and the container would seem to have lost it.
  return obstacle && !existsSync(join(stateDir(), 'runs')) ? `because ${obstacle}` : undefined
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

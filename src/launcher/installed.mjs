// @ts-check
/** Whether the npm packages of a checkout are installed. */
import { createHash } from 'node:crypto'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { lockFile, root as checkout } from './folders.mjs'

/**
 * @typedef {{ version?: string, optional?: boolean, devOptional?: boolean, link?: boolean,
 *   os?: string[], cpu?: string[], libc?: string[] }} Locked
 * @typedef {{ packages: Record<string, Locked> }} LockFile
 * @typedef {{ os: string, cpu: string, libc: string }} System
 */

const stampFile = join(checkout, 'node_modules/.halab-installed')

/** The stamp also names the system and the processor, because the folder may be shared with another machine. */
const stamp = () =>
  `${createHash('sha256').update(readFileSync(lockFile)).digest('hex')}-${process.platform}-${process.arch}\n`

/** The quick check that every command makes: whether halab has installed the packages of this lock file. */
export function hasStamp() {
  try {
    return readFileSync(stampFile, 'utf8') === stamp()
  } catch {
    return false
  }
}

/** The last step of an installation. It is atomic, so only a complete installation has a stamp. */
export function writeStamp() {
  writeFileSync(`${stampFile}.new`, stamp())
  renameSync(`${stampFile}.new`, stampFile)
}

/**
 * Whether node_modules holds what the lock file asks for. npm writes `node_modules/.package-lock.json` last, so the
 * file is missing after an interrupted installation. Optional packages for other systems may be absent, because npm
 * leaves them out. npm also silently leaves out an optional package for this system that it could not fetch: that
 * counts as not installed.
 * @param {string} root
 * @param {LockFile} wanted
 * @param {System} [system]
 */
export function isInstalled(root, wanted, system = thisSystem()) {
  const found = readHiddenLock(root)
  if (!found) return false
  return Object.entries(wanted.packages).every(([path, entry]) => {
    if (path === '' || entry.link) return true
    const there = found.packages[path]
    if (there) return there.version === entry.version
    return entry.optional === true && !isFor(entry, system)
  })
}

/**
 * Whether the package is made only for certain systems, and this system is one of them.
 * @param {Locked} entry @param {System} system
 */
function isFor({ os, cpu, libc }, system) {
  const named = os !== undefined && cpu !== undefined
  return (
    named &&
    os.includes(system.os) &&
    cpu.includes(system.cpu) &&
    (libc === undefined || libc.includes(system.libc))
  )
}

/** @returns {System} */
function thisSystem() {
  // The report takes long on Windows, and only packages for Linux name a C library.
  if (process.platform !== 'linux') return { os: process.platform, cpu: process.arch, libc: '' }
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (
    /** @type {unknown} */ (process.report.getReport())
  )
  const libc = header.glibcVersionRuntime === undefined ? 'musl' : 'glibc'
  return { os: process.platform, cpu: process.arch, libc }
}

/** @param {string} root @returns {LockFile | undefined} */
function readHiddenLock(root) {
  try {
    const text = readFileSync(join(root, 'node_modules/.package-lock.json'), 'utf8')
    return /** @type {LockFile} */ (JSON.parse(text))
  } catch {
    return undefined
  }
}

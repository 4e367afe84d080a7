/** Finds the files on the nodes that have changed. It reads only their names, sizes and times. */
import { lstatSync, readdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { type NodeFiles, holdFolder } from '../../node/node-files.ts'
import type { FileObservation } from '../../../wire/lab/evidence.ts'
import { LIMITS } from './limits.ts'

export interface FileWatch {
  /** What has changed since the last call, or since the watch began. No change is dated further back than `withinMs`. */
  changes(withinMs: number): FileObservation[]
}

/** Where people keep configuration and scripts. /var is left out, because the cluster writes there all the time. */
const FOLDERS = ['/etc', '/root', '/home', '/opt']

interface Listing {
  /** Size and time of each file, by its path. */
  readonly files: Map<string, string>
  /** The ctime of each file and folder. Unlike the mtime, it does not travel with `mv` or `cp -p`. */
  readonly touched: Map<string, number>
}

export function watchFiles(nodes: ReadonlyMap<string, NodeFiles>): FileWatch {
  const listings = new Map([...nodes.values()].map((node) => [node, listingOf(node)]))
  return {
    changes: (withinMs) =>
      [...listings]
        .flatMap(([node, { files: before }]) => {
          const listing = listingOf(node)
          listings.set(node, listing)
          const now = listing.files
          return [...new Set([...before.keys(), ...now.keys()])]
            .filter((path) => before.get(path) !== now.get(path))
            .map((path): FileObservation => {
              const event = before.has(path) ? (now.has(path) ? 'changed' : 'deleted') : 'created'
              const agoMs = Math.floor(Math.min(ageOf(path, listing), withinMs))
              return { kind: 'file', node: node.name, path, event, agoMs }
            })
        })
        .slice(0, LIMITS.filesOfCommand),
  }
}

/** A file that is gone was deleted no later than the last change of its folder. */
function ageOf(path: string, listing: Listing): number {
  const at = listing.touched.get(path)
  if (at !== undefined) return Math.max(0, Date.now() - at)
  return path === '/' ? 0 : ageOf(dirname(path), listing)
}

function listingOf(node: NodeFiles): Listing {
  const listing: Listing = { files: new Map(), touched: new Map() }
  const folders = [...FOLDERS]
  let left = LIMITS.filesOfNode
  for (const folder of folders) {
    try {
      using held = holdFolder(node, folder)
      listing.touched.set(folder, statSync(held.path).ctimeMs)
      // Names with a dot in front are caches and histories.
      const names = readdirSync(held.path).filter((name) => !name.startsWith('.'))
      for (const name of names) {
        if ((left -= 1) < 0) return listing
        const path = `${folder}/${name}`
        const entry = lstatSync(`${held.path}/${name}`, { throwIfNoEntry: false })
        if (entry?.isDirectory()) folders.push(path)
        else if (entry) {
          listing.files.set(path, `${entry.size} ${entry.mtimeMs}`)
          listing.touched.set(path, entry.ctimeMs)
        }
      }
    } catch {
      // The folder is gone, or a link leads out of the node. The engine kind has no such paths at all.
    }
  }
  return listing
}

/** Changes single values in the text of `toolchain/versions.json`, so that the file keeps its layout. */
import { join } from 'node:path'
import { checkoutDir } from '../../src/lib/paths.ts'
import type { Upstream } from '../../src/install/toolchain/versions.ts'

export const TABLE_FILE = join(checkoutDir, 'toolchain/versions.json')

/** Also removes the project's pins, because names such as `kubectl` are the same in the next version. */
export function withVersion(table: string, project: string, version: string): string {
  const raised = withValue(table, project, /(?<="version": ")[^"]+/, version)
  return withPins(raised, project, { amd64: {}, arm64: {} })
}

export function withPins(table: string, project: string, pins: Upstream['pins']): string {
  const text = JSON.stringify(pins, null, 2).replaceAll('\n', '\n    ')
  return withValue(table, project, /(?<="pins": )\{(?:[^{}]|\{[^{}]*\})*\}/, text)
}

export function withDigests(table: string, project: string, digests: Upstream['digests']): string {
  const text = JSON.stringify(digests, null, 2).replaceAll('\n', '\n    ')
  return withValue(table, project, /(?<="digests": )\{[^{}]*\}/, text)
}

function withValue(table: string, project: string, old: RegExp, value: string): string {
  const [entry] = new RegExp(`^  "${project}": \\{$.*?^  \\}`, 'ms').exec(table) ?? []
  if (entry === undefined || !old.test(entry))
    throw new Error(`In versions.json, ${project} has nothing that matches ${old.source}`)
  return table.replace(entry, () => entry.replace(old, () => value))
}

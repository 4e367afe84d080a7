/** A TypeScript file as its author wrote it: a syntax tree with positions. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { type Node, type ParseResult, type Program, parseSync, visitorKeys } from 'oxc-parser'
import { KIT_FILE, isKit } from '../labs/kit-import.ts'

export type { Node }

/** Line and column begin at 1. */
export interface Place {
  readonly line: number
  readonly column: number
}

export interface Source {
  /** Absolute path of the file. */
  readonly file: string
  readonly text: string
  readonly program: Program
  readonly module: ParseResult['module']
  readonly errors: ParseResult['errors']
  placeOf(offset: number): Place
}

/** Reads and parses a TypeScript file. Mistakes in the file are in `errors`. Throws if the file cannot be read. */
export function readSource(file: string): Source {
  const text = readFileSync(file, 'utf8')
  const { program, module, errors } = parseSync(file, text, { showSemanticErrors: true })
  return { file, text, program, module, errors, placeOf: (offset) => placeIn(text, offset) }
}

export function placeIn(text: string, offset: number): Place {
  const before = text.slice(0, offset)
  return { line: before.split('\n').length, column: offset - before.lastIndexOf('\n') }
}

/** The file that `source` imports as `specifier`; null for another package than halab, or if the file does not exist. */
export function importedFile({ file }: Source, specifier: string): string | null {
  if (isKit(specifier)) return KIT_FILE
  if (!specifier.startsWith('.')) return null
  const target = resolve(dirname(file), specifier)
  return /\.[cm]?[jt]s$/.test(target) && existsSync(target) ? target : null
}

export function childrenOf(node: Node): Node[] {
  const fields = node as unknown as Readonly<Record<string, Node | readonly (Node | null)[] | null>>
  const children: Node[] = []
  for (const key of visitorKeys[node.type] ?? []) {
    const field = fields[key] ?? []
    for (const each of 'type' in field ? [field] : field) if (each) children.push(each)
  }
  return children
}

/** The first node for which `isWanted` returns true. A node comes before the nodes inside it. */
export function findNode(node: Node, isWanted: (node: Node) => boolean): Node | null {
  if (isWanted(node)) return node
  for (const child of childrenOf(node)) {
    const found = findNode(child, isWanted)
    if (found) return found
  }
  return null
}

/** The top-level declarations of a file, by name: values and functions. */
export function declarationsOf({ program }: Source): ReadonlyMap<string, Node> {
  const declared = new Map<string, Node>()
  for (const statement of program.body) {
    const node = 'declaration' in statement ? statement.declaration : statement
    if (!node) continue
    if (node.type === 'VariableDeclaration')
      for (const each of node.declarations)
        for (const name of namesIn(each.id)) declared.set(name, each.init ?? each)
    else if ('id' in node && node.id?.type === 'Identifier') declared.set(node.id.name, node)
  }
  return declared
}

/** The names that a pattern declares: `a` declares a, and `{ a, b: [c] }` declares a and c. */
function namesIn(pattern: Node): string[] {
  if (pattern.type === 'Identifier') return [pattern.name]
  if (pattern.type === 'Property') return namesIn(pattern.value)
  return childrenOf(pattern).flatMap(namesIn)
}

/** Extracts the front matter, blocks and components of a lesson's MDX, with the parser that builds the site. */
import { runInNewContext } from 'node:vm'
import { ExpressiveCodeBlock } from '@expressive-code/core'
import { type MdxJsxFlowElement, type MdxJsxTextElement, mdxToMdast } from 'satteri'
import { type RunBlock, isFolded, runBlockOf } from '../../site/run-block.ts'
import type { LessonBlock } from './lesson-block.ts'

/** A component in the text, e.g. `<Task id="…">`. */
export interface MdxElement {
  readonly name: string
  readonly line: number
  /** The attributes by name. Their values are evaluated expressions, which are only literals in lessons. */
  readonly attributes: Readonly<Record<string, unknown>>
}

export interface MdxParts {
  readonly frontMatter: string
  readonly blocks: readonly LessonBlock[]
  readonly elements: readonly MdxElement[]
}

/** The fields of a syntax tree node that are used here, whatever its type. */
interface TreeNode {
  readonly type: string
  readonly value?: string
  readonly lang?: string | null
  readonly meta?: string | null
  readonly children?: readonly TreeNode[]
  readonly position?: { readonly start: { readonly line: number } }
}

/** All words that a fence may have. A misspelt word is an error, because it would silently disable an expectation. */
const FENCE_WORDS = new Set([
  'run',
  'paste',
  'expect',
  'exit',
  'until',
  'timeout',
  'fold',
  'title',
  'wrap',
])

/**
 * A step that the text describes but readers have to work out themselves: it is run, but not shown. It has to be on one
 * line, as `{/* run expect="…" : COMMANDS *\/}`, because prettier changes a longer comment: it treats some characters
 * as emphasis.
 */
const UNSHOWN =
  /^\s*\/\*\s*(?<meta>(?:run|paste)\b(?:"[^"]*"|'[^']*'|[^"':\n])*?)\s+:\s(?<code>.*)\*\/\s*$/

/** Parses a lesson. Throws with `file` and the line if a fence or an attribute is wrong. */
export function mdxParts(source: string, file: string): MdxParts {
  let frontMatter = ''
  const blocks: LessonBlock[] = []
  const elements: MdxElement[] = []
  const visit = (node: TreeNode): void => {
    const line = node.position?.start.line ?? 0
    const add = (read: () => RunBlock | null): void => {
      const block = at(file, line, read)
      if (block) blocks.push({ ...block, line, ...(node.type !== 'code' && { unshown: true }) })
    }
    if (node.type === 'yaml') frontMatter = node.value ?? ''
    else if (node.type === 'code')
      add(() => fencedBlock(source.split('\n')[line - 1] ?? '', node.value ?? '', node.meta ?? ''))
    else if (node.type === 'mdxFlowExpression') add(() => unshownBlock(node.value ?? ''))
    else if (node.type === 'mdxJsxFlowElement' || node.type === 'mdxJsxTextElement')
      at(file, line, () =>
        elements.push(elementOf(node as MdxJsxFlowElement | MdxJsxTextElement, line)),
      )
    node.children?.forEach(visit)
  }
  visit(at(file, 1, () => mdxToMdast(source)))
  return { frontMatter, blocks, elements }
}

/** Reads a fenced block; null if it is only shown. `fence` is its first line. Throws if a word there is wrong. */
export function fencedBlock(fence: string, code: string, meta: string): RunBlock | null {
  refuseLostBackslash(fence)
  return blockOf(code, meta)
}

/** True if a fence with these words is folded. */
export function fenceIsFolded(meta: string): boolean {
  return isFolded(new ExpressiveCodeBlock({ code: '', language: 'bash', meta }).metaOptions)
}

/** Reads the step in a comment; null for other expressions. Throws if one of its words is wrong. */
export function unshownBlock(expression: string): RunBlock | null {
  const { meta, code = '' } = UNSHOWN.exec(expression)?.groups ?? {}
  return meta === undefined ? null : blockOf(code, meta)
}

function blockOf(code: string, meta: string): RunBlock | null {
  const { metaOptions } = new ExpressiveCodeBlock({ code, language: 'bash', meta })
  const [mistake] = metaOptions.errors ?? []
  if (mistake !== undefined) throw new Error(mistake)
  const block = runBlockOf(code, metaOptions)
  if (!block) return null
  const stray = metaOptions.list().find(({ key }) => key !== undefined && !FENCE_WORDS.has(key))
  const mute = metaOptions.list(['expect', 'until', 'exit', 'timeout'], 'boolean')[0]
  if (mute) throw new Error(`${mute.key ?? ''}= has no value`)
  if (stray) throw new Error(`"${stray.raw.trim()}" is not allowed on a block that is run`)
  return block
}

/**
 * Throws if a fence contains a backslash before punctuation. Markdown removes such backslashes, which would silently
 * change a pattern.
 */
function refuseLostBackslash(fence: string): void {
  const lost = /\\[^\w\s]/.exec(fence)?.[0]
  if (lost === undefined) return
  throw new Error(`Markdown drops the backslash of ${lost} here: write [${lost[1] ?? ''}]`)
}

function elementOf(node: MdxJsxFlowElement | MdxJsxTextElement, line: number): MdxElement {
  return { name: node.name ?? '', line, attributes: attributesOf(node) }
}

/** The attributes of a component by name. Throws if a value is not a literal. */
export function attributesOf({
  attributes,
}: Pick<MdxJsxFlowElement, 'attributes'>): MdxElement['attributes'] {
  const values = attributes.flatMap((each) => {
    if (each.type !== 'mdxJsxAttribute') return []
    const { value } = each
    return [[each.name, typeof value === 'object' && value ? evaluate(value.value) : value]]
  })
  return Object.fromEntries(values) as MdxElement['attributes']
}

/**
 * Evaluates an expression in an isolated realm without globals. The result is cloned, so that its arrays are arrays of
 * this realm.
 */
function evaluate(expression: string): unknown {
  const value: unknown = runInNewContext(`(${expression})`, Object.create(null) as object)
  return structuredClone(value)
}

function at<T>(file: string, line: number, work: () => T): T {
  try {
    return work()
  } catch (cause) {
    const words = cause instanceof Error ? cause.message : String(cause)
    throw new Error(`${file}:${line}: ${words}`, { cause })
  }
}

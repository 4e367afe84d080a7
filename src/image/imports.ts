/** Follows the imports of source files, to find out which files and npm packages they need at run time. */
import { readFile } from 'node:fs/promises'
import { isBuiltin, stripTypeScriptTypes } from 'node:module'
import { dirname, join } from 'node:path'
import { init, parse } from 'es-module-lexer'

export interface Imports {
  /** Paths from the root, including those of the files at which the search began. */
  readonly files: ReadonlySet<string>
  /** For each npm package, one of the files that import it. */
  readonly packages: ReadonlyMap<string, string>
}

/** `import type` is not followed. `import()` is, if it names its module literally and `isWanted` accepts that file. */
export async function importsOf(
  root: string,
  first: readonly string[],
  isWanted: (file: string) => boolean = () => true,
): Promise<Imports> {
  await init
  const files = new Set(first)
  const packages = new Map<string, string>()
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (!/\.(ts|mjs)$/.test(file)) continue
    const [imports] = parse(stripTypeScriptTypes(await readFile(join(root, file), 'utf8')), file)
    for (const { n: name, d: dynamicAt } of imports) {
      if (name === undefined || isBuiltin(name)) continue
      const target = join(dirname(file), name)
      if (!name.startsWith('.')) packages.set(packageOf(name), file)
      else if (dynamicAt < 0 || isWanted(target)) files.add(target)
    }
  }
  return { files, packages }
}

function packageOf(specifier: string): string {
  return specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/')
}

/**
 * Importing this file prepares Node for halab's TypeScript. In a checkout it turns on the compile cache, which halves the
 * time until a command begins. It is plain JavaScript, because a TypeScript file would first load Node's TypeScript
 * compiler, which takes long.
 */
import { existsSync } from 'node:fs'
import { enableCompileCache } from 'node:module'
import { fileURLToPath } from 'node:url'

const root = new URL('../../', import.meta.url)

if (existsSync(new URL('package-lock.json', root))) {
  // If the cache cannot be written, Node continues without it.
  enableCompileCache(fileURLToPath(new URL('node_modules/.cache/halab', root)))
} else {
  const { loadCompiled } = await import('./load-compiled.mjs')
  loadCompiled(root)
}

/**
 * Entry point of `halab`. In a checkout it turns on Node's compile cache, which halves the time until a command begins.
 * Code that is loaded before the cache is on has to be compiled each time, so this file imports nothing else first. It is
 * plain JavaScript, because a TypeScript file would first load Node's TypeScript compiler, which takes long.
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
const [{ main }, { endWith }] = await Promise.all([import('./main.ts'), import('./end.ts')])

await endWith(() => main(process.argv.slice(2)))

// @ts-check
/**
 * Runs an installed package from its JavaScript, because Node refuses to run TypeScript below `node_modules`. Each
 * module keeps the name of its source file, so paths and line numbers are the same as in a checkout.
 */
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'

/**
 * From now on, the code of `ROOT/PATH.ts` comes from `ROOT/compiled/PATH.js`.
 * @param {URL} root the package's folder, with a slash at its end
 */
export function loadCompiled(root) {
  registerHooks({
    load(url, context, next) {
      const below = url.startsWith(root.href) ? url.slice(root.href.length) : ''
      const path = /^(?!node_modules\/)([^?]+)\.ts(?:\?|$)/.exec(below)?.[1]
      if (path === undefined) return next(url, context)
      const source = readFileSync(new URL(`compiled/${path}.js`, root))
      return { format: 'module', source, shortCircuit: true }
    },
  })
}

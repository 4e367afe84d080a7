/**
 * Runs for every page. It marks code, so that a browser that translates the page does not change commands, and lets the
 * keyboard reach tables and code, which scroll sideways on a narrow screen.
 */
import type { MiddlewareHandler } from 'astro'
import { withStackedTables } from './stacked-tables.ts'

/** The start of a short name in code, such as `cp-1`, which a browser would wrap after its hyphen. */
const SHORT_NAME = /<code>(?=[^\s<]{1,16}<\/code>)(?=[^<]*-)/g

export const onRequest: MiddlewareHandler = async (_context, next) => {
  const response = await next()
  if (!response.headers.get('content-type')?.includes('text/html')) return response
  const html = await response.text()
  const marked = withStackedTables(html)
    .replace(SHORT_NAME, '<code data-whole>')
    .replace(/<(code|pre|kbd)(?=[\s>])/g, '<$1 translate="no"')
    .replace(/<pre translate="no" data-language/g, '<pre tabindex="0" translate="no" data-language')
    .replace(/<table( data-stacked)?>/g, '<table$1 tabindex="0">')
  return new Response(marked, response)
}

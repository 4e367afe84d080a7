/**
 * Runs for every page. It marks code, so that a browser that translates the page does not change commands, and lets the
 * keyboard reach tables, which scroll sideways on a narrow screen.
 */
import type { MiddlewareHandler } from 'astro'

export const onRequest: MiddlewareHandler = async (_context, next) => {
  const response = await next()
  if (!response.headers.get('content-type')?.includes('text/html')) return response
  const html = await response.text()
  const marked = html
    .replace(/<(code|pre|kbd)(?=[\s>])/g, '<$1 translate="no"')
    .replaceAll('<table>', '<table tabindex="0">')
  return new Response(marked, response)
}

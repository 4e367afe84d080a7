/** Each figure as a file to download. In a published copy, a poster's links lead back to that copy. */
import type { APIContext } from 'astro'
import { onSite } from '../../base.ts'
import { figures } from '../../figures/catalogue.ts'
import { type Figure, linkedFrom } from '../../figures/shape.ts'
import { standalone } from '../../figures/standalone.ts'
import tokens from '../../styles/tokens.css?raw'

export const getStaticPaths = (): object[] =>
  [...figures].map(([name, figure]) => ({ params: { name }, props: { figure } }))

export function GET({ props, site }: APIContext<{ figure: Figure }>): Response {
  const root = site ? new URL(onSite('/'), site).href : '/'
  const file = linkedFrom(root, standalone(props.figure, tokens))
  return new Response(file, { headers: { 'content-type': 'image/svg+xml' } })
}

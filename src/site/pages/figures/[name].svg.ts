/** Each figure as a file to download. */
import { figures } from '../../figures/catalogue.ts'
import type { Figure } from '../../figures/shape.ts'
import { standalone } from '../../figures/standalone.ts'
import tokens from '../../styles/tokens.css?raw'

export const getStaticPaths = (): object[] =>
  [...figures].map(([name, figure]) => ({ params: { name }, props: figure }))

export const GET = ({ props }: { readonly props: Figure }): Response =>
  new Response(standalone(props, tokens), { headers: { 'content-type': 'image/svg+xml' } })

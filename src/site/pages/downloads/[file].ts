/** Serves each file of `downloads/files.ts`. */
import type { APIContext } from 'astro'
import labRules from '../../../../labs/watch-it/control-plane.yml?raw'
import { downloads } from '../../downloads/files.ts'

export const getStaticPaths = (): object[] =>
  Object.entries(downloads(labRules)).map(([file, text]) => ({ params: { file }, props: { text } }))

export const GET = ({ props }: APIContext<{ text: string }>): Response => new Response(props.text)

/** Serves each file of `recorded/published.ts`. */
import { basename } from 'node:path'
import type { APIContext } from 'astro'
import { publishedRecordings } from '../../recorded/published.ts'

export const getStaticPaths = async (): Promise<object[]> =>
  [...(await publishedRecordings())].map(([path, bytes]) => ({
    params: { file: basename(path) },
    props: { bytes },
  }))

export const GET = ({ props }: APIContext<{ bytes: Buffer<ArrayBuffer> }>): Response =>
  new Response(props.bytes)

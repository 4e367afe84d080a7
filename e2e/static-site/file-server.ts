/** A web server that has only files, and only below one path, as on GitHub Pages. */
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'

/** Browsers refuse these kinds of files under another type. */
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
}

export interface FileServer extends AsyncDisposable {
  /** The whole address of the base. */
  readonly url: string
}

/** `base` begins and ends with a slash. */
export async function serveFiles(folder: string, base: string): Promise<FileServer> {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://127.0.0.1')
    if (!pathname.startsWith(base)) return void response.writeHead(404).end()
    const file = join(
      folder,
      pathname.slice(base.length),
      pathname.endsWith('/') ? 'index.html' : '',
    )
    const type = TYPES[extname(file)] ?? 'application/octet-stream'
    readFile(file).then(
      (body) => response.writeHead(200, { 'content-type': type }).end(body),
      () => response.writeHead(404).end(),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections()
      await once(server.close(), 'close')
    },
  }
}

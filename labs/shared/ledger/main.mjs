// @ts-check
/**
 * The ledger's server, which runs as a service on a node. Its arguments are the file of its data, and optionally the
 * seconds after which an order is lost. It is plain JavaScript, because stripping types would double its memory.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { emptyBook, tick } from './book.mjs'
import { createDelay } from './delay.mjs'
import { HEAD_MAX_BYTES, PORT, TICK_MS } from './limits.mjs'
import { respond } from './protocol.mjs'

const [file = '', patience = 'Infinity'] = process.argv.slice(2)
/** @type {import('./book.mjs').Book} */
const book = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : emptyBook()
/** The requests that wait for the next order. @type {(() => void)[]} */
const waiting = []
const delay = createDelay()

process.title = 'ledger'
setInterval(() => {
  // Orders begin to arrive when the first writer asks for one.
  if (book.arrived > 0 || waiting.length > 0) tick(book, Number(patience))
  for (const answer of waiting.splice(0)) answer()
}, TICK_MS)

createServer({ maxHeaderSize: HEAD_MAX_BYTES }, (request, response) => {
  const { method = '', url = '' } = request.resume()
  const from = request.socket.remoteAddress ?? ''
  // A lab's director sends these two requests during a test, from the ledger's own node.
  if (from === '127.0.0.1' && url === '/test/delay') return delay.begin(() => response.end())
  if (from === '127.0.0.1' && url === '/test/deliver') {
    delay.end()
    return void response.end()
  }
  const answer = () => {
    const reply = respond(book, { method, url, from })
    if (!reply) return void waiting.push(answer)
    if (method === 'POST') save()
    response.writeHead(reply.status, { 'content-type': 'text/plain' }).end(`${reply.text}\n`)
  }
  if (method === 'POST' && url.includes('/entries')) delay.pass(from, answer)
  else answer()
}).listen(PORT, '0.0.0.0')

function save() {
  writeFileSync(`${file}.new`, JSON.stringify(book))
  renameSync(`${file}.new`, file)
}

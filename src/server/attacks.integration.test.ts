/** Tests the server's security with attacks on real sockets. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { request, type IncomingMessage } from 'node:http'
import { connect } from 'node:net'
import { promisify } from 'node:util'
import { ended, knock, startFixture, type Fixture, type Knock } from './fakes.ts'
import { SERVER_LIMITS } from './limits.ts'

let fixture: Fixture
let cookie: string
beforeAll(async () => {
  fixture = await startFixture()
  cookie = await fixture.logIn()
})
afterAll(() => fixture[Symbol.asyncDispose]())

const EVENTS = '/ws/runs/tour-abcd/events'
const TERMINAL = '/ws/runs/tour-abcd/terminals/t1'
const TICKETS = '/api/runs/tour-abcd/terminals/t1/tickets'

async function ticket(path = TICKETS, who = cookie): Promise<string> {
  const { json } = await fixture.api(who, 'POST', path)
  return String(json['ticket'])
}
const protocols = (secret: string) => ['lab-term.v1', `ticket.${secret}`]

test.each<[string, Knock]>([
  ['a hostile Origin', { origin: 'http://evil.example' }],
  ['the Origin null', { origin: 'null' }],
  ['no Origin', { origin: null }],
  ['the Origin of another port', { origin: 'http://127.0.0.1:1' }],
  ['a rebound Host', { headers: { host: 'evil.example' } }],
  ['a cross-site fetch', { headers: { 'sec-fetch-site': 'cross-site' } }],
  ['a same-site fetch', { headers: { 'sec-fetch-site': 'same-site' } }],
])('a WebSocket with %s is refused, even with a valid cookie', async (_, options) => {
  for (const path of [EVENTS, TERMINAL]) {
    const knocked = knock(fixture, path, { ...options, cookie })
    await expect(knocked).rejects.toThrow('HTTP 403')
  }
})

test('a WebSocket without a valid cookie is refused', async () => {
  const secret = await ticket()
  const wrong = [undefined, `halab-${fixture.server.port}=guess`, cookie.replace('halab', 'other')]
  for (const each of wrong) {
    const options = { ...(each !== undefined && { cookie: each }), protocols: protocols(secret) }
    await expect(knock(fixture, EVENTS, options)).rejects.toThrow('HTTP 401')
    await expect(knock(fixture, TERMINAL, options)).rejects.toThrow('HTTP 401')
  }
})

test.each([
  '/ws',
  '/ws/',
  '/ws/runs/tour-abcd/events/',
  '/ws/runs/tour-abcd/events?x=1',
  '/ws/runs/%2e%2e/events',
  '/ws/runs/tour-abcd/exec',
  '/api/runs',
  '/',
])('a WebSocket at %s is refused', async (path) => {
  await expect(knock(fixture, path, { cookie })).rejects.toThrow('HTTP 404')
})

test('a terminal requires a ticket, which works only once', async () => {
  await expect(knock(fixture, TERMINAL, { cookie })).rejects.toThrow('HTTP 401')
  await expect(knock(fixture, TERMINAL, { cookie, protocols: ['lab-term.v1'] })).rejects.toThrow(
    'HTTP 401',
  )
  const secret = await ticket()
  const socket = await knock(fixture, TERMINAL, { cookie, protocols: protocols(secret) })
  expect(socket.protocol).toBe('lab-term.v1')
  await expect(knock(fixture, TERMINAL, { cookie, protocols: protocols(secret) })).rejects.toThrow(
    'HTTP 401',
  )
  socket.terminate()
})

test('a ticket opens no other terminal and does not work in another session', async () => {
  const forAnother = await ticket('/api/runs/tour-abcd/terminals/t2/tickets')
  await expect(
    knock(fixture, TERMINAL, { cookie, protocols: protocols(forAnother) }),
  ).rejects.toThrow('HTTP 401')
  const secret = await ticket()
  const stranger = await fixture.logIn()
  await expect(
    knock(fixture, TERMINAL, { cookie: stranger, protocols: protocols(secret) }),
  ).rejects.toThrow('HTTP 401')
})

test('an expired ticket is refused', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  try {
    const secret = await ticket()
    vi.setSystemTime(Date.now() + SERVER_LIMITS.ticketMs)
    await expect(
      knock(fixture, TERMINAL, { cookie, protocols: protocols(secret) }),
    ).rejects.toThrow('HTTP 401')
  } finally {
    vi.useRealTimers()
  }
})

test('the server decides the role, whatever the page sends', async () => {
  const secret = await ticket()
  const headers = {
    'x-halab-role': 'instructor',
    'x-halab-client': 'cli',
    'x-halab-person': 'somebody-else',
  }
  const socket = await knock(fixture, TERMINAL, { cookie, headers, protocols: protocols(secret) })
  await vi.waitFor(() => expect(fixture.agent.sockets.at(-1)?.path).toBe('/v1/terminals/t1'))
  expect(fixture.agent.sockets.at(-1)?.headers).toMatchObject({
    'x-halab-role': 'learner',
    'x-halab-client': 'page',
    'x-halab-person': 'owner',
  })
  socket.terminate()
})

test('an oversized frame closes the socket and is not forwarded', async () => {
  const socket = await knock(fixture, TERMINAL, { cookie, protocols: protocols(await ticket()) })
  const end = ended(socket)
  socket.on('message', () => expect.unreachable('it was passed on'))
  socket.send(Buffer.alloc(SERVER_LIMITS.frameBytes + 1))
  expect((await end).code).toBe(1009)
})

test('an oversized frame that arrives before the lab lookup does not crash the server', async () => {
  const socket = connect(fixture.server.port, '127.0.0.1')
  const head = [
    'GET /ws/runs/nosuch/events HTTP/1.1',
    `host: ${fixture.host}`,
    `origin: ${fixture.origin}`,
    `cookie: ${cookie}`,
    'connection: upgrade',
    'upgrade: websocket',
    'sec-websocket-version: 13',
    `sec-websocket-key: ${Buffer.alloc(16).toString('base64')}`,
  ]
  // The head of a masked binary frame that announces more bytes than the limit allows. No browser sends this by itself.
  const frame = Buffer.alloc(14)
  frame.writeUInt16BE(0x82ff)
  frame.writeBigUInt64BE(BigInt(SERVER_LIMITS.frameBytes + 1), 2)
  socket.write(Buffer.concat([Buffer.from(`${head.join('\r\n')}\r\n\r\n`), frame]))
  await new Promise((resolve) => socket.on('close', resolve).resume())
  expect((await fixture.ask('/')).status).toBe(200)
})

test('a session can open only a limited number of sockets', async () => {
  const guest = await fixture.logIn()
  const open = await Promise.all(
    Array.from({ length: SERVER_LIMITS.socketsPerSession }, () =>
      knock(fixture, EVENTS, { cookie: guest }),
    ),
  )
  // The server opens this socket, too, and then closes it with the reason. If it refused the handshake, the page would
  // not get the reason.
  const refused = async () => (await ended(await knock(fixture, EVENTS, { cookie: guest }))).code
  expect(await refused()).toBe(4429)
  const [first, ...rest] = open
  const gone = first && ended(first)
  first?.close()
  await gone
  await vi.waitFor(async () => {
    const next = await knock(fixture, EVENTS, { cookie: guest })
    rest.push(next)
    const stays = new Promise((resolve) => setTimeout(resolve, 100, 'open'))
    expect(await Promise.race([ended(next), stays])).toBe('open')
  })
  for (const socket of rest) socket.terminate()
})

test('a change whose body comes after the end of the session is refused', async () => {
  const guest = await fixture.logIn()
  const body = JSON.stringify({ state: 'done' })
  const change = request({
    host: '127.0.0.1',
    port: fixture.server.port,
    agent: false,
    method: 'PUT',
    path: '/api/progress/lessons/late',
    headers: {
      host: fixture.host,
      origin: fixture.origin,
      cookie: guest,
      'content-type': 'application/json',
      'content-length': body.length,
      // The server answers this when it has read the headers.
      expect: '100-continue',
    },
  })
  await once(change, 'continue')
  expect((await fixture.api(guest, 'DELETE', '/api/session')).status).toBe(204)
  change.end(body)
  const [answer] = (await once(change, 'response')) as [IncomingMessage]
  expect(answer.resume().statusCode).toBe(401)
  expect((await fixture.api(cookie, 'GET', '/api/progress')).text).not.toContain('late')
})

test('logging out closes the sockets of that session only', async () => {
  const guest = await fixture.logIn()
  const [theirs, mine] = [
    await knock(fixture, EVENTS, { cookie: guest }),
    await knock(fixture, EVENTS, { cookie }),
  ]
  const end = ended(theirs)
  expect((await fixture.api(guest, 'DELETE', '/api/session')).status).toBe(204)
  expect((await end).code).toBe(4401)
  expect((await fixture.api(guest, 'GET', '/api/session')).status).toBe(401)
  expect(mine.readyState).toBe(mine.OPEN)
  mine.terminate()
})

test.each([
  ['GET', '/api/labs'],
  ['GET', '/api/playground'],
  ['GET', '/api/runs'],
  ['GET', '/api/archives'],
  ['GET', '/api/archives/tour-abcd'],
  ['GET', '/api/session'],
  ['GET', '/api/progress'],
  ['GET', '/api/progress/export'],
  ['GET', '/api/labs/tour/solution'],
  ['POST', '/api/labs/tour/solution'],
  ['GET', '/api/runs/tour-abcd/evidence'],
  ['GET', '/%61pi/labs'],
  ['GET', '/api/../api/labs'],
  ['GET', '/metrics'],
  ['POST', '/api/runs'],
  ['POST', '/api/runs/tour-abcd/faults'],
  ['POST', '/api/runs/tour-abcd/terminals/t1/close'],
  ['PUT', '/api/progress/lessons/x'],
  ['POST', '/api/progress/import'],
  ['POST', '/api/progress/reset'],
  ['DELETE', '/api/session'],
])('%s %s requires a session', async (method, path) => {
  const { status, json } = await fixture.api('', method, path)
  // A path with `..` may match no route. Even in that case, the answer must not reveal anything.
  expect([401, 403, 404]).toContain(status)
  expect(json.error?.code ?? 'forbidden').toMatch(
    /^(no-session|unknown-path|forbidden|bad-request)$/,
  )
  expect((await fixture.api(`halab-${fixture.server.port}=x`, method, path)).status).not.toBe(200)
})

test('only the health path answers under the address of a Pod, and only with a fixed word', async () => {
  const headers = { host: '10.244.0.7:4321' }
  expect(await fixture.ask('/healthz', { headers })).toMatchObject({ status: 200, text: 'ok\n' })
  for (const path of ['/', '/healthz/', '/healthz/../api/runs', '/api/runs?/healthz'])
    expect((await fixture.ask(path, { headers })).json.error?.code, path).toBe('bad-host')
  expect((await fixture.ask('/healthz', { method: 'POST', headers })).status).toBe(403)
})

const HOSTILE: readonly [string, Record<string, string>, number, string][] = [
  ['a hostile Origin', { origin: 'http://evil.example' }, 403, 'bad-origin'],
  ['the Origin null', { origin: 'null' }, 403, 'bad-origin'],
  ['no Origin', { origin: '' }, 403, 'bad-origin'],
  ['a rebound Host', { host: 'evil.example' }, 403, 'bad-host'],
  ['a cross-site fetch', { 'sec-fetch-site': 'cross-site' }, 403, 'cross-site'],
  ['a fetch by hand', { 'sec-fetch-site': 'none' }, 403, 'cross-site'],
  ['a form’s content type', { 'content-type': 'text/plain' }, 415, 'bad-content-type'],
  [
    'another form’s',
    { 'content-type': 'application/x-www-form-urlencoded' },
    415,
    'bad-content-type',
  ],
]

test.each(HOSTILE)(
  'a change with %s is refused, although the cookie is valid',
  async (_, headers, status, code) => {
    const lesson = '/api/progress/lessons/x'
    await fixture.api(cookie, 'PUT', lesson, { state: 'done' })
    const before = fixture.agent.asked.length
    const paths = [
      ...['/api/runs/tour-abcd/end', '/api/labs/tour/solution'],
      ...['/api/progress/reset', '/api/progress/import'],
    ]
    for (const path of paths) {
      const answer = await fixture.ask(path, {
        method: 'POST',
        headers: {
          cookie,
          origin: fixture.origin,
          'content-type': 'application/json',
          ...headers,
        },
        body: '{}',
      })
      expect([answer.status, answer.json.error?.code]).toEqual([status, code])
    }
    expect(fixture.agent.asked).toHaveLength(before)
    const { json } = await fixture.api(cookie, 'GET', '/api/progress')
    expect(json['lessons']).toMatchObject([{ id: 'x' }])
  },
)

test('a page of another site cannot read progress, even with a valid cookie', async () => {
  for (const path of ['/api/progress', '/api/progress/export', '/api/labs/tour/solution'])
    for (const site of ['cross-site', 'same-site']) {
      const headers = { cookie, 'sec-fetch-site': site }
      expect((await fixture.ask(path, { headers })).status).toBe(403)
    }
})

test('lessons are not served under a rebound host name', async () => {
  expect((await fixture.ask('/', { headers: { host: 'evil.example' } })).status).toBe(403)
})

test('no response allows other origins, and every response has the security headers', async () => {
  for (const path of ['/', '/nope', '/api/labs', '/api/nope']) {
    const { headers } = await fixture.ask(path, { headers: { cookie } })
    expect(Object.keys(headers).filter((name) => name.startsWith('access-control'))).toEqual([])
    expect(headers).toMatchObject({
      'cross-origin-resource-policy': 'same-origin',
      'cross-origin-opener-policy': 'same-origin',
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'no-referrer',
    })
    expect(headers['content-security-policy']).toContain("frame-ancestors 'none'")
  }
  const preflight = await fixture.ask('/api/runs', {
    method: 'OPTIONS',
    headers: { origin: 'http://evil.example', 'access-control-request-method': 'POST' },
  })
  expect(preflight.status).toBe(403)
})

test.each([
  '/../secret.txt',
  '/%2e%2e/secret.txt',
  '/..%2fsecret.txt',
  '/_astro/../../secret.txt',
  '/_astro/..%5c..%5csecret.txt',
  '//etc/passwd',
  '/%00',
  '/.git/config',
])('no file outside the course is served for %s', async (path) => {
  const { status, text } = await fixture.ask(path)
  expect(status).toBeGreaterThanOrEqual(400)
  expect(text).not.toContain('secret')
  expect(text).not.toContain('root:')
})

test('no redirect leads to another site', async () => {
  for (const path of ['//evil.example', '//evil.example/..', '/\\evil.example', '/_astro']) {
    const { location } = (await fixture.ask(path)).headers
    expect(location ?? '/').toMatch(/^\/(?![/\\])/)
  }
})

test('the login token works once, and the number of wrong guesses is limited', async () => {
  await using own = await startFixture()
  const { token } = own.server
  const logIn = (secret: string) => own.api('', 'POST', '/api/session', { token: secret })
  expect((await logIn(token)).status).toBe(200)
  const again = await logIn(token)
  expect(again.json.error).toMatchObject({ code: 'bad-token', hint: expect.any(String) })
  for (let tries = 1; tries < SERVER_LIMITS.wrongTokensPerMinute; tries += 1)
    expect((await logIn('guess')).status).toBe(401)
  expect((await logIn('guess')).status).toBe(429)
  // Wrong guesses must not lock out a user with the right token.
  expect((await logIn(own.server.token)).status).toBe(200)
})

test.runIf(process.getuid?.() === 0)(
  'if root runs the server, a cookie works only for the user who logged in',
  async () => {
    const ask = ['curl', '-s', '-o', '/dev/null', '-w', '%{http_code}', '-H', `cookie: ${cookie}`]
    const url = `${fixture.origin}/api/runs`
    const by = async (uid: number) => {
      const as = [`--reuid=${uid}`, `--regid=${uid}`, '--clear-groups', ...ask, url]
      return (await promisify(execFile)('setpriv', as)).stdout
    }
    expect(await by(0)).toBe('200')
    expect(await by(65534)).toBe('401')
  },
)

test('behind a proxy, each visitor has a separate limit and cannot avoid it with a false address', async () => {
  const publicOrigin = 'https://course.example.org'
  await using own = await startFixture({ publicOrigin })
  const guess = async (visitor: string) => {
    const headers = {
      host: 'course.example.org',
      origin: publicOrigin,
      'content-type': 'application/json',
      'x-forwarded-for': visitor,
    }
    const body = JSON.stringify({ token: 'guess' })
    return (await own.ask('/api/session', { method: 'POST', headers, body })).status
  }
  for (let tries = 0; tries < SERVER_LIMITS.wrongTokensPerMinute; tries += 1)
    expect(await guess(`10.0.0.${tries}, 192.0.2.1`)).toBe(401)
  expect(await guess('192.0.2.1')).toBe(429)
  expect(await guess('192.0.2.2')).toBe(401)
})

test('scripts and other sites cannot use the cookie, and it changes at login', async () => {
  const first = await fixture.api('', 'POST', '/api/session', { token: fixture.server.token })
  const set = first.headers['set-cookie']?.[0] ?? ''
  expect(set).toMatch(
    new RegExp(
      `^halab-${fixture.server.port}=[\\w-]{43}; Max-Age=\\d+; Path=/; HttpOnly; SameSite=Strict$`,
    ),
  )
  const old = set.split(';')[0] ?? ''
  const second = await fixture.api(old, 'POST', '/api/session', { token: fixture.server.token })
  expect(second.status).toBe(200)
  expect((await fixture.api(old, 'GET', '/api/session')).status).toBe(401)
})

test('an invalid HTTP request does not crash the server', async () => {
  const socket = connect(fixture.server.port, '127.0.0.1')
  socket.write('\x16\x03\x01 nonsense\r\n\r\n')
  await new Promise((resolve) => socket.on('close', resolve).resume())
  expect((await fixture.ask('/')).status).toBe(200)
})

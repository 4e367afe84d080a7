/** A course behind a real proxy with TLS, with the configurations that `docs/proxy` shows. */
import { request } from 'node:https'
import { expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { RUN, startFixture } from './fakes.ts'
import { SERVER_LIMITS } from './limits.ts'
import { freePort, PROXIES, startProxy } from './testing/proxies.ts'

interface Answer {
  readonly status: number
  readonly cookie: string
  readonly text: string
}

/** Sends requests to the proxy, as a browser of the course does. */
function browser(port: number, ca: string) {
  const origin = `https://localhost:${port}`
  return {
    origin,
    ask: (
      method: string,
      path: string,
      body?: object,
      headers: Readonly<Record<string, string>> = {},
    ): Promise<Answer> =>
      new Promise((resolve, reject) => {
        const outgoing = request(
          `${origin}${path}`,
          { method, ca, headers: { origin, 'content-type': 'application/json', ...headers } },
          (response) => {
            let text = ''
            response.on('data', (chunk) => (text += String(chunk)))
            response.on('end', () => {
              const cookie = response.headers['set-cookie']?.[0]?.split(';')[0] ?? ''
              resolve({ status: response.statusCode ?? 0, cookie, text })
            })
          },
        )
        outgoing.on('error', reject)
        outgoing.end(body && JSON.stringify(body))
      }),
    open: (path: string, cookie: string): Promise<WebSocket> =>
      new Promise((resolve, reject) => {
        const socket = new WebSocket(`${origin.replace('https', 'wss')}${path}`, {
          ca,
          headers: { origin, cookie },
        })
        socket.on('open', () => resolve(socket)).on('error', reject)
      }),
  }
}

test.each(PROXIES)(
  '%s passes pages, logins, large frames and the client’s address on',
  async (name) => {
    const port = await freePort()
    const publicOrigin = `https://localhost:${port}`
    await using fixture = await startFixture({ publicOrigin })
    await using proxy = await startProxy(name, port, fixture.server.port)
    const { ask, open } = browser(port, proxy.certificate)
    expect((await ask('GET', '/')).text).toContain('lesson')
    expect(fixture.server.url).toContain(`${publicOrigin}/#token=`)

    const { cookie, status } = await ask('POST', '/api/session', { token: fixture.server.token })
    expect([status, cookie]).toEqual([200, expect.stringMatching(/^__Host-halab=/)])
    expect((await ask('GET', '/api/runs', undefined, { cookie })).status).toBe(200)

    const events = await open(`/ws/runs/${RUN.name}/events`, cookie)
    const large = 'x'.repeat(SERVER_LIMITS.frameBytes)
    const echoed = new Promise((resolve) =>
      events.on('message', (frame) => resolve((frame as Buffer).toString())),
    )
    events.send(large)
    expect(await echoed).toBe(large)
    events.terminate()

    // Whoever guesses tokens cannot get around the limit with an address of their own choice.
    const guesses = Array.from({ length: SERVER_LIMITS.wrongTokensPerMinute + 1 }, (_, n) =>
      ask('POST', '/api/session', { token: 'wrong' }, { 'x-forwarded-for': `10.0.0.${n}` }),
    )
    const answers = (await Promise.all(guesses)).map((answer) => answer.status)
    expect(answers.filter((answer) => answer === 401)).toHaveLength(
      SERVER_LIMITS.wrongTokensPerMinute,
    )
    expect(answers).toContain(429)
  },
  60_000,
)

test('behind nginx with its default headers, the refusal says what the proxy has to pass on', async () => {
  const port = await freePort()
  await using fixture = await startFixture({ publicOrigin: `https://localhost:${port}` })
  const withDefaults = (config: string) => config.replaceAll(/proxy_set_header .*/g, '')
  await using proxy = await startProxy('nginx', port, fixture.server.port, withDefaults)
  const { status, text } = await browser(port, proxy.certificate).ask('GET', '/')
  expect(status).toBe(403)
  expect(text).toContain('pass on the Host header and WebSocket upgrades')
})

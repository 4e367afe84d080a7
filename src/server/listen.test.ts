import { once } from 'node:events'
import { expect, test } from 'vitest'
import { listen, portsToTry } from './listen.ts'

test('a request that arrives before its handler is set waits for it', async () => {
  const { servers, port, answerBy } = await listen(['127.0.0.1'], [0])
  try {
    const arrived = once(servers[0], 'request')
    const answer = fetch(`http://127.0.0.1:${port}/`)
    await arrived
    answerBy((_request, response) => response.end('now'))
    expect(await (await answer).text()).toBe('now')
  } finally {
    for (const server of servers) server.close()
  }
})

test('if a port is in use, the next free one is used', async () => {
  const first = await listen(['127.0.0.1'], [0])
  const second = await listen(['127.0.0.1'], portsToTry(first.port, {}))
  try {
    expect(second.port).toBeGreaterThan(first.port)
  } finally {
    for (const server of [...first.servers, ...second.servers]) server.close()
  }
})

test('in the container, only the published port is tried', async () => {
  const first = await listen(['127.0.0.1'], [0])
  const env = { HALAB_IN_CONTAINER: '1', HALAB_PORT: String(first.port) }
  await expect(listen(['127.0.0.1'], portsToTry(undefined, env))).rejects.toMatchObject({
    code: 'port-in-use',
  })
  first.servers[0].close()
})

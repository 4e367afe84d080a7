#!/usr/bin/env bash
# A program in another language, which replaces the whole Lease, gets its token from the ledger, and exits when it stops leading.
cat >~/controller <<'PROGRAM'
#!/opt/halab/node
const { readFileSync } = require('node:fs')
const { request } = require('node:https')
const { setTimeout: sleep } = require('node:timers/promises')
const { json } = require('node:stream/consumers')
const { IDENTITY, LEASE_URL, LEDGER_URL } = process.env
const secret = (name) => readFileSync(`/var/run/secrets/kubernetes.io/serviceaccount/${name}`)

const api = (method, body) =>
  new Promise((resolve, reject) => {
    const headers = { authorization: `Bearer ${secret('token')}`, 'content-type': 'application/json' }
    request(LEASE_URL, { method, headers, ca: secret('ca.crt'), signal: AbortSignal.timeout(3000) })
      .on('response', (answer) => (answer.statusCode === 200 ? resolve(json(answer)) : reject(new Error(answer.statusMessage))))
      .on('error', reject)
      .end(body && JSON.stringify(body))
  })
const hold = (lease) => {
  const renewTime = new Date().toISOString().replace('Z', '000Z')
  return api('PUT', { ...lease, spec: { holderIdentity: IDENTITY, leaseDurationSeconds: 5, renewTime } })
}
async function ledger(path) {
  const answer = await fetch(`${LEDGER_URL}/${path}`, { method: 'POST' })
  if (!answer.ok) throw new Error(await answer.text())
  return (await answer.text()).trim()
}

async function campaign() {
  for (let seen, since; ; await sleep(400)) {
    const lease = await api('GET')
    if (lease.metadata.resourceVersion !== seen) [seen, since] = [lease.metadata.resourceVersion, performance.now()]
    const isFree = !lease.spec.holderIdentity || performance.now() - since > 5000
    const held = isFree && (await hold(lease).catch(() => false))
    if (held) return held
  }
}

campaign().then(async (lease) => {
  const token = await ledger('tokens')
  for (;;) {
    const order = await ledger(`next?token=${token}`)
    await ledger(`entries?token=${token}&order=${order}&writer=${IDENTITY}`)
    lease = await hold(lease)
  }
})
PROGRAM
lab start
while [[ $(lab check all) == *test-running* ]]; do sleep 2; done

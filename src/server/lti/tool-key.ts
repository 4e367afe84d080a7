/** The key with which halab signs what it sends to platforms. It is made at first use, and kept in the database. */
import { createPrivateKey, createPublicKey, generateKeyPair, type KeyObject } from 'node:crypto'
import { promisify } from 'node:util'
import { calculateJwkThumbprint, exportJWK, SignJWT, type JWK, type JWTPayload } from 'jose'
import type { Store } from '../store/database.ts'

export interface ToolKey {
  /** The public key, as platforms fetch it. */
  keySet(): Promise<{ readonly keys: readonly JWK[] }>
  /** Signs a token that is valid for this many seconds. */
  sign(claims: JWTPayload, seconds: number): Promise<string>
}

interface Pair {
  readonly privateKey: KeyObject
  readonly jwk: JWK & { readonly kid: string }
}

/** The only algorithm that LTI 1.3 requires, and the only one that halab accepts. */
export const ALGORITHM = 'RS256'

export function createToolKey(store: Store): ToolKey {
  let loading: Promise<Pair> | undefined
  const pair = () =>
    (loading ??= load(store).catch((error: unknown) => {
      loading = undefined
      throw error
    }))
  return {
    keySet: async () => ({ keys: [(await pair()).jwk] }),
    async sign(claims, seconds) {
      const { privateKey, jwk } = await pair()
      return new SignJWT(claims)
        .setProtectedHeader({ alg: ALGORITHM, typ: 'JWT', kid: jwk.kid })
        .setIssuedAt()
        .setExpirationTime(`${seconds}s`)
        .sign(privateKey)
    },
  }
}

async function load(store: Store): Promise<Pair> {
  const row = store.with((database) => database.prepare('SELECT pem FROM lti_key').get())
  const privateKey = row ? createPrivateKey(String(row['pem'])) : await make(store)
  const jwk = await exportJWK(createPublicKey(privateKey))
  const kid = await calculateJwkThumbprint(jwk)
  return { privateKey, jwk: { ...jwk, kid, alg: ALGORITHM, use: 'sig' } }
}

async function make(store: Store): Promise<KeyObject> {
  const { privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2048 })
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' })
  store.change((database) => database.prepare('INSERT INTO lti_key VALUES (?)').run(pem))
  return privateKey
}

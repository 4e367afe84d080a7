/** Login sessions. Cookies are opaque and stored only as digests, so a copy of the database does not let anybody in. */
import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { HalabError } from '../lib/errors.ts'
import { iso } from '../lib/time.ts'
import { SERVER_LIMITS } from './limits.ts'
import { peerUid } from './peer.ts'
import { digest, matches, newSecret } from './secrets.ts'
import type { Store } from './store/database.ts'

export interface Session {
  readonly id: string
  /** Id of the person to whom the session belongs. */
  readonly person: string
}

export type Visit = Pick<IncomingMessage, 'headers' | 'socket'>

export interface Sessions {
  /** The session of a request, by its cookie, or null. */
  find(request: Visit): Session | null
  /**
   * Creates a session for a person, and returns the secret for its cookie. If the request already has a session of that
   * person, that session continues, but only under the new secret.
   */
  logIn(request: Visit, person: string): { readonly session: Session; readonly secret: string }
  end(session: Pick<Session, 'id'>): void
  /** Whether the person is logged in elsewhere, too. Also true if that cannot be found out. */
  hasOthers(session: Session): boolean
  /** Ends all sessions of a person, and returns their ids. */
  endAllOf(person: string): readonly string[]
}

interface Row extends Session {
  readonly expiresAt: number
}

/**
 * Creates the collection of all login sessions. Sessions survive a restart of the server if the store can save them.
 * `cookie` is the name of the session cookie.
 */
export function createSessions(
  store: Store,
  cookie: string,
  warn: (error: unknown) => void,
  now: () => number = Date.now,
): Sessions {
  /** Sessions by digest. Those that the store could not save are valid until this server ends. */
  const known = new Map<string, Row>()
  const attempt = <T>(work: () => T): T | undefined => {
    try {
      return work()
    } catch (error) {
      warn(error)
      return undefined
    }
  }
  const load = (key: string): Row | undefined =>
    attempt(() =>
      store.with((database) => {
        const row = database
          .prepare('SELECT id, person, expires_at FROM sessions WHERE secret_digest = ?')
          .get(key)
        if (!row) return undefined
        const expiresAt = Date.parse(String(row['expires_at']))
        return { id: String(row['id']), person: String(row['person']), expiresAt }
      }),
    )
  const save = (key: string, { id, person, expiresAt }: Row) =>
    attempt(() =>
      store.change((database) => {
        database.prepare('DELETE FROM sessions WHERE expires_at < ?').run(iso(now()))
        database
          .prepare(
            `INSERT INTO sessions (id, person, secret_digest, created_at, expires_at)
             VALUES (?, ?, ?, ?, ?)
             ON CONFLICT (id) DO UPDATE
             SET secret_digest = excluded.secret_digest, expires_at = excluded.expires_at`,
          )
          .run(id, person, key, iso(now()), iso(expiresAt))
      }),
    )
  const forget = (id: string) => {
    for (const [key, row] of known) if (row.id === id) known.delete(key)
  }

  const keyOf = (secret: string, { socket }: Visit) => digest(secret + peerUid(socket))
  const find = (request: Visit): Session | null => {
    const secret = cookieValue(request.headers.cookie, cookie)
    if (!secret) return null
    const key = keyOf(secret, request)
    const row = known.get(key) ?? load(key)
    if (!row || row.expiresAt <= now()) return null
    known.set(key, row)
    return { id: row.id, person: row.person }
  }

  return {
    find,
    logIn(request, person) {
      const open = find(request)
      const id = open?.person === person ? open.id : randomUUID()
      const secret = newSecret(SERVER_LIMITS.sessionBytes)
      const row = { id, person, expiresAt: now() + SERVER_LIMITS.sessionDays * 86_400_000 }
      forget(id)
      const key = keyOf(secret, request)
      known.set(key, row)
      save(key, row)
      return { session: { id, person }, secret }
    },
    end({ id }) {
      forget(id)
      attempt(() =>
        store.change((database) => database.prepare('DELETE FROM sessions WHERE id = ?').run(id)),
      )
    },
    hasOthers({ id, person }) {
      const isOther = (row: Row) => row.person === person && row.id !== id && row.expiresAt > now()
      if ([...known.values()].some(isOther)) return true
      const stored = attempt(() =>
        store.with((database) =>
          database
            .prepare('SELECT 1 FROM sessions WHERE person = ? AND id <> ? AND expires_at > ?')
            .all(person, id, new Date(now()).toISOString()),
        ),
      )
      return stored === undefined || stored.length > 0
    },
    endAllOf(person) {
      const ids = new Set(
        [...known.values()].filter((row) => row.person === person).map(({ id }) => id),
      )
      for (const id of ids) forget(id)
      attempt(() =>
        store.change((database) =>
          database.prepare('DELETE FROM sessions WHERE person = ?').run(person),
        ),
      )
      return [...ids]
    },
  }
}

export interface SessionCookie {
  readonly name: string
  set(secret: string): string
  clear(): string
}

/**
 * Defines the session cookie. Browsers send a cookie to all ports of a machine, so without TLS its name contains the
 * port, which keeps the cookies of several servers apart.
 */
export function sessionCookie(port: number, secure: boolean): SessionCookie {
  const name = secure ? '__Host-halab' : `halab-${port}`
  const attributes = `Path=/; HttpOnly; SameSite=Strict${secure ? '; Secure' : ''}`
  const maxAge = SERVER_LIMITS.sessionDays * 86_400
  return {
    name,
    // Secrets are base64url, so they need no quoting.
    set: (secret) => `${name}=${secret}; Max-Age=${maxAge}; ${attributes}`,
    clear: () => `${name}=; Max-Age=0; ${attributes}`,
  }
}

export function cookieValue(header: string | undefined, name: string): string | undefined {
  const pairs = header?.split(';').map((pair) => pair.trim()) ?? []
  return pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1)
}

/** The one-time token of the printed link. Only one is valid at a time. */
export interface LoginToken {
  readonly current: string
  /** Accepts the current token once, and replaces it by a new one. Throws `bad-token` for any other token. */
  exchange(token: string): void
}

export function createLoginToken(replaced: (token: string) => void): LoginToken {
  let current = newSecret(SERVER_LIMITS.tokenBytes)
  return {
    get current() {
      return current
    },
    exchange(token) {
      if (!matches(token, digest(current))) {
        throw new HalabError(
          'bad-token',
          'This link has already been used, or the server has been restarted',
          {
            hint: 'Open the newest link: `halab serve` prints it, and server.json in the state folder contains it.',
          },
        )
      }
      current = newSecret(SERVER_LIMITS.tokenBytes)
      replaced(current)
    },
  }
}

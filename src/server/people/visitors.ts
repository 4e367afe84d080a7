/** Finds the person behind a request, and decides whether the rule of the route allows it. */
import type { FastifyRequest } from 'fastify'
import { HalabError, isHalabError } from '../../lib/errors.ts'
import { SERVER_LIMITS } from '../limits.ts'
import { createRateLimit } from '../rate-limit.ts'
import { noSession } from '../replies.ts'
import type { Session, Sessions, Visit } from '../sessions.ts'
import { may, type Access } from './access.ts'
import type { OwnerKey } from './owner-key.ts'
import { OWNER, type Person } from './person.ts'
import { type Reach, reachOf, type ReachSources } from './reach.ts'

/** The person who sends a request, and their session. */
export interface Visitor {
  readonly person: Person
  readonly session: Session
  /** Id of the person whose lab is in the request's path. In a team, this is the visitor, or the member who shows it. */
  readonly labOwner?: string
  /** What the person reaches of that lab. */
  readonly reach?: Reach
}

export interface Visitors {
  /** Null without a valid session or the owner's key, or if the person's data has been deleted. */
  find(request: Visit): Visitor | null
  /**
   * Returns the visitor if the rule allows the request; null for a request without a session that needs none. `run` is
   * the lab in the request's path. Throws `no-session`, `forbidden`, `too-many`, or `unknown-run` for the lab of somebody
   * else.
   */
  admit(request: Visit, access: Access | undefined, run?: string): Promise<Visitor | null>
}

interface Sources extends ReachSources {
  readonly ownerKey: OwnerKey
  readonly sessions: Sessions
  readonly hasOwnSeat: boolean
}

export function createVisitors(sources: Sources): Visitors {
  const { ownerKey, sessions, classes, hasOwnSeat } = sources
  const requests = createRateLimit(SERVER_LIMITS.requestsPerMinute)
  const find = (request: Visit): Visitor | null => {
    const session = ownerKey.find(request) ?? sessions.find(request)
    if (!session) return null
    const person = session.person === OWNER.id ? OWNER : classes.member(session.person)
    return person ? { person, session } : null
  }
  return {
    find,
    async admit(request, access, run) {
      const visitor = find(request)
      if (access !== 'everyone' && !visitor) throw noSession()
      const person = visitor?.person ?? null
      // A learner shares the server with the class. It answers one thing at a time.
      if (person?.role === 'learner') requests.count(person.id)
      const classId = (person && classes.classFor(person)?.id) ?? null
      const isOwner = person?.role === 'owner'
      const reach =
        run === undefined || person === null
          ? undefined
          : await reachOf(sources, person, run).catch((error: unknown) => {
              // The original error names all running labs. Only the owner may know them.
              throw isOwner || !isUnknown(error) ? error : unknownRun(run)
            })
      // The session may have ended while the lab was being asked.
      if (reach && !find(request)) throw noSession()
      if (reach ? reach.may(access) : may(access, person, { classId, hasOwnSeat }))
        return visitor && { ...visitor, ...(reach && { reach, labOwner: reach.through() }) }
      // A lab of somebody else looks like one that does not exist.
      throw reach ? unknownRun(run ?? '') : forbidden()
    },
  }
}

const isUnknown = (error: unknown): boolean => isHalabError(error) && error.code === 'unknown-run'

export const unknownRun = (run: string): HalabError =>
  new HalabError('unknown-run', `You have no lab named ${run}`)

const forbidden = (): HalabError =>
  new HalabError('forbidden', 'Your role in this class does not allow this')

declare module 'fastify' {
  interface FastifyRequest {
    /** Set before any route runs, except for requests without a session. */
    visitor: Visitor | null
  }
}

/** The reach of a route whose rule is about a lab. */
export function reachIn(request: FastifyRequest): Reach {
  const { reach } = visitorOf(request)
  if (!reach) throw forbidden()
  return reach
}

/** The visitor of a route that needs a session. */
export function visitorOf({ visitor }: FastifyRequest): Visitor {
  if (!visitor) throw noSession()
  return visitor
}

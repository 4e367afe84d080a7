/** A small learning platform on loopback, for tests. Its gradebook is as strict as Moodle's. */
import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { createRemoteJWKSet, exportJWK, jwtVerify, SignJWT, type JWTPayload } from 'jose'
import { type Received, startReceiver } from '../../outbox/testing.ts'
import { CLAIM, SCOPE } from '../names.ts'

export const CLIENT_ID = 'client-1'
export const ROLE = 'http://purl.imsglobal.org/vocab/lis/v2/membership'

export const newKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 })
export const KEY = newKey()

export const sign = (claims: JWTPayload, key: KeyObject = KEY.privateKey): Promise<string> =>
  new SignJWT(claims).setProtectedHeader({ alg: 'RS256', kid: 'k1' }).sign(key)

export interface Score {
  readonly userId: string
  readonly scoreGiven: number
  readonly scoreMaximum: number
  readonly timestamp: string
  readonly [other: string]: unknown
}

/** A status for the next score, or `lost`: the score is taken, but the answer does not arrive. */
type Trouble = number | 'lost'
type Reply = readonly [status: number, body?: unknown, headers?: Record<string, string>]

/** `tool` is halab's origin. */
export async function startPlatform(tool: string) {
  const toolKeys = createRemoteJWKSet(new URL(`${tool}/lti/jwks`))
  const state = {
    isDown: false,
    troubles: [] as Trouble[],
    /** The scores that the gradebook has taken, in order. */
    scores: [] as (Score & { readonly column: string })[],
    columns: [] as { readonly id: string }[],
    /** If set, this is the answer to each request for a learner's grade. */
    results: undefined as Reply | undefined,
    /** The pages of the list of members. */
    members: [[]] as object[][],
    /** The scope of each valid access token. */
    tokens: new Map<string, string>(),
    /** Replaces values of the configuration for dynamic registration. */
    configuration: {},
  }

  const grant = async ({ body }: Received): Promise<Reply> => {
    const form = new URLSearchParams(body)
    const expected = { issuer: CLIENT_ID, subject: CLIENT_ID, audience: `${url}/token` }
    const { payload } = await jwtVerify(form.get('client_assertion') ?? '', toolKeys, expected)
    state.tokens.set(`Bearer ${payload.jti}`, form.get('scope') ?? '')
    return [200, { access_token: payload.jti, expires_in: 3600 }]
  }
  const latest = (column: string, user: string | null) =>
    state.scores.findLast((each) => each.column === column && each.userId === user)
  const takeScore = ({ body, headers }: Received, column: string): Reply | undefined => {
    const trouble = state.troubles.shift()
    if (typeof trouble === 'number')
      return [trouble, {}, trouble === 429 ? { 'retry-after': '600' } : {}]
    if (headers['content-type'] !== 'application/vnd.ims.lis.v1.score+json') return [400]
    const score = JSON.parse(body) as Score
    const second = (of: Score | undefined) => of?.timestamp.slice(0, 19) ?? ''
    if (second(score) <= second(latest(column, score.userId))) return [409]
    state.scores.push({ ...score, column })
    return trouble === 'lost' ? undefined : [200]
  }
  const answer = async (request: Received): Promise<Reply | undefined> => {
    const { pathname, searchParams } = new URL(request.path, url)
    const [, column = '', service = pathname] = /^\/columns\/(\d+)(\/\w+)$/.exec(pathname) ?? []
    const needed = NEEDS[service]
    if (needed && state.tokens.get(request.headers.authorization ?? '') !== needed) return [401]
    switch (`${request.method} ${service}`) {
      case 'GET /keys':
        return [200, { keys: [{ ...(await exportJWK(KEY.publicKey)), kid: 'k1' }] }]
      case 'POST /token':
        return grant(request)
      case 'POST /scores':
        return searchParams.get('type_id') === '1' ? takeScore(request, column) : [404]
      case 'GET /results': {
        const score = latest(column, searchParams.get('user_id'))
        const { userId, scoreGiven: resultScore, scoreMaximum: resultMaximum } = score ?? {}
        return state.results ?? [200, score ? [{ userId, resultScore, resultMaximum }] : []]
      }
      case 'GET /columns':
        return [200, state.columns]
      case 'POST /columns': {
        const id = `${url}/columns/${100 + state.columns.length}?type_id=1`
        state.columns.push({ ...(JSON.parse(request.body) as object), id })
        return [201, state.columns.at(-1)]
      }
      case 'GET /members': {
        const page = Number(searchParams.get('page'))
        const link = `<${url}/members?page=${page + 1}>; rel="next"`
        return [200, { members: state.members[page] }, state.members[page + 1] ? { link } : {}]
      }
      case 'GET /configuration':
        return [200, { ...configurationAt(url), ...state.configuration }]
      case 'POST /register':
        if (request.headers.authorization !== 'Bearer once') return [401]
        return [200, { client_id: CLIENT_ID, [CLAIM.tool]: { deployment_id: 'd-1' } }]
      default:
        return [404]
    }
  }
  const { url, received } = await startReceiver(async (response, request) => {
    const reply = state.isDown ? undefined : await answer(request)
    if (!reply) return response.destroy()
    return response.writeHead(reply[0], reply[2]).end(JSON.stringify(reply[1] ?? {}))
  })
  return Object.assign(state, { url, received, toolKeys })
}

const NEEDS: Readonly<Record<string, string>> = {
  ...{ '/scores': SCOPE.score, '/results': SCOPE.results },
  ...{ '/columns': SCOPE.columns, '/members': SCOPE.members },
}

const configurationAt = (url: string) => ({
  ...{ issuer: url, authorization_endpoint: `${url}/auth`, token_endpoint: `${url}/token` },
  ...{ jwks_uri: `${url}/keys`, registration_endpoint: `${url}/register` },
})

/** The claims with which the learner Ann opens the lab `tour`. */
export function usualClaims(url: string, nonce: string): JWTPayload {
  const now = Math.floor(Date.now() / 1000)
  return {
    ...{ iss: url, aud: CLIENT_ID, nonce, iat: now, exp: now + 300, sub: 'u-ann', name: 'Ann' },
    [CLAIM.version]: '1.3.0',
    [CLAIM.messageType]: 'LtiResourceLinkRequest',
    [CLAIM.deployment]: 'd-1',
    [CLAIM.roles]: [`${ROLE}#Learner`],
    [CLAIM.context]: { id: 'c-1', title: 'Distributed systems' },
    [CLAIM.link]: { id: 'r-1' },
    [CLAIM.custom]: { lab: 'tour' },
    [CLAIM.grades]: { scope: Object.values(SCOPE), lineitem: `${url}/columns/1?type_id=1` },
    [CLAIM.members]: { context_memberships_url: `${url}/members` },
  }
}

export const TEACHER = { sub: 'u-tess', name: 'Tess', [CLAIM.roles]: [`${ROLE}#Instructor`] }

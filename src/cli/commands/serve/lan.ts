/** Turns `--lan`, `--tls-cert` and `--tls-key` into what the server needs. */
import { lanAddress } from '../../../launcher/lan-address.mjs'
import { HalabError, receivedError, type ErrorBody } from '../../../lib/errors.ts'
import { isInContainer } from '../../../lib/paths.ts'
import type { LanOptions } from '../../../server/index.ts'

export interface LanWords {
  /** True if the option has no value. */
  readonly lan?: string | true
  readonly host?: string
  readonly tlsCert?: string
  readonly tlsKey?: string
}

/** Undefined if the server is not for a room's network. Throws `usage`, `bad-file`. */
export function lanOptions(words: LanWords, env = process.env): LanOptions | undefined {
  const { host, tlsCert, tlsKey } = words
  const ofEnv = env['HALAB_LAN'] || undefined
  if ((tlsCert === undefined) !== (tlsKey === undefined))
    throw new HalabError('usage', '--tls-cert and --tls-key belong together', {
      hint: 'Give both. With --lan alone, halab makes a certificate of its own.',
    })
  if (words.lan === undefined && tlsCert === undefined && ofEnv === undefined) return undefined
  const lan = (words.lan === true ? undefined : words.lan) || ofEnv
  const files = tlsCert && tlsKey ? { cert: tlsCert, key: tlsKey } : undefined
  // Only the machine around the container knows its address, and has published the port there.
  if (isInContainer(env) && (lan === undefined || lan !== ofEnv))
    throw new HalabError('usage', 'halab’s container was not started for this network', {
      hint: 'End the container and its labs with `docker stop halab`, and run this again. Compose needs deploy/compose.lan.yaml.',
    })
  try {
    const address = isInContainer(env)
      ? lanAddress({ lan, host: '0.0.0.0' }, {})
      : lanAddress({ lan, host, tlsCert })
    return { ...address, files }
  } catch (error) {
    throw error instanceof Error && 'hint' in error
      ? receivedError(error as Error & ErrorBody)
      : error
  }
}

/** The course of `halab join` has no TLS, so it must not answer on a port that others can reach. */
export function refuseLanContainer(env = process.env): void {
  if (!isInContainer(env) || !env['HALAB_LAN']) return
  throw new HalabError('usage', 'halab’s container was started for a class, with --lan', {
    hint: 'End the container and its labs with `docker stop halab`, and run this again.',
  })
}

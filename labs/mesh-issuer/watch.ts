/**
 * Follows each issuer from the Secret to identity and to the proxies, and writes every step to the timeline. The grader
 * reads these notes.
 */
import { type Director, agreed } from '../../src/grading/index.ts'
import {
  type Flaw,
  type Issuer,
  type MeshedPod,
  type ProxyCertificate,
  loadedUntil,
  meshedPods,
  proxyCertificate,
  readIssuer,
} from './certificates.ts'
import { LOOK_EVERY_MS, SAME_EXPIRY_MS } from './limits.ts'

/** The Secret has changed. Values: `expires` as an ISO time, and `flaw` if there is one. */
export const ISSUER = 'issuer'
/** Every Pod of identity has loaded the issuer of the Secret. */
export const LOADED = 'issuer-loaded'
/**
 * The proxies have changed. The values are names of Pods with spaces between them: `waiting` have no valid
 * certificate from the issuer of the Secret, and `expired` have a certificate that has expired.
 */
export const PROXIES = 'proxies'

export const FLAWS: Readonly<Record<Flaw, string>> = {
  unreadable: 'The Secret has no certificate in crt.pem, or no key in key.pem.',
  'other-anchor': 'The issuer in the Secret is not signed by a trust anchor of the mesh.',
  'not-an-authority': 'The certificate in the Secret may not sign other certificates.',
  'other-key': 'The key in the Secret does not belong to the certificate.',
}

export async function watchCertificates({ query, note, sleep }: Director): Promise<void> {
  /** The last answer of each proxy, which stays valid while the proxy gives no answer. */
  const certificates = new Map<string, ProxyCertificate>()
  let known: Issuer | undefined
  let loaded = Infinity
  let told = ''
  for (; ; await sleep(LOOK_EVERY_MS)) {
    const [issuer, pods] = await Promise.all([readIssuer(query), meshedPods(query)])
    if (!issuer || !pods) continue
    if (issuer.id !== known?.id || issuer.flaw !== known.flaw) {
      const { expires, flaw } = issuer
      note(ISSUER, issuerText(issuer), {
        expires: new Date(expires).toISOString(),
        ...(flaw && { flaw }),
      })
      // All proxies have started with the first issuer.
      loaded = known ? Infinity : 0
      known = issuer
      told = ''
    }
    if (loaded === Infinity && (await isLoaded(issuer, pods))) {
      loaded = Date.now()
      note(LOADED, 'identity has loaded the new issuer.')
    }
    await Promise.all(
      pods.map(async (pod) => {
        const certificate = await proxyCertificate(query, pod)
        if (certificate) certificates.set(pod.name, certificate)
      }),
    )
    const { text, values } = proxiesNote(pods, certificates, loaded)
    const news = text + (values.expired || values.waiting)
    if (news !== told) note(PROXIES, text, values)
    told = news
  }

  async function isLoaded(issuer: Issuer, pods: readonly MeshedPod[]): Promise<boolean> {
    const identities = pods.filter(({ name }) => name.startsWith('linkerd-identity-'))
    const times = await Promise.all(identities.map((pod) => loadedUntil(query, pod)))
    const isSame = (time = NaN) => Math.abs(time - issuer.expires) < SAME_EXPIRY_MS
    return !issuer.flaw && times.length > 0 && times.every((time) => isSame(time))
  }
}

function issuerText({ expires, flaw }: Issuer): string {
  if (flaw) return FLAWS[flaw]
  const left = Math.round((expires - Date.now()) / 1000)
  if (left <= 0) return 'The Secret has an issuer that has expired.'
  return `The Secret has an issuer that expires in ${timeText(left)}.`
}

function timeText(seconds: number): string {
  if (seconds < 7_200) return `${seconds} s`
  const hours = Math.round(seconds / 3_600)
  return hours < 48 ? `${hours} hours` : `${Math.round(hours / 24)} days`
}

/** `loaded`: since when identity signs with the issuer of the Secret. */
function proxiesNote(
  pods: readonly MeshedPod[],
  certificates: ReadonlyMap<string, ProxyCertificate>,
  loaded: number,
) {
  const names = pods.map(({ name }) => name)
  const now = Date.now()
  const expired = names.filter((name) => (certificates.get(name)?.expires ?? Infinity) <= now)
  const waiting = names.filter(
    (name) => expired.includes(name) || (certificates.get(name)?.renewed ?? -1) < loaded,
  )
  const total = names.length
  const [n, what] =
    expired.length > 0
      ? [expired.length, 'an expired certificate']
      : [total - waiting.length, 'a certificate from this issuer']
  const text = `${n} of ${total} proxies ${agreed(n, 'has', 'have')} ${what}.`
  return { text, values: { waiting: waiting.join(' '), expired: expired.join(' ') } }
}

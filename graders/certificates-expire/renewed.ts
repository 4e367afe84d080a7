/** Checks that each node has new certificates in its files, and that its servers present them. */
import { CONTROL_PLANES } from '../../labs/certificates-expire/set-up.ts'
import {
  type GraderContext,
  type Verdict,
  agreed,
  and,
  error,
  fail,
  listed,
  pass,
  unobservable,
} from '../../src/grading/index.ts'
import { LEAF_FILES, READ_FILES, filesToRenew, lasts } from './files.ts'
import { RENEWED_FOR_DAYS } from './limits.ts'

const SERVERS = [
  { name: 'The API server', port: 6443 },
  { name: 'etcd', port: 2379 },
  { name: 'etcd', port: 2380 },
] as const

/** Whether a check has seen that the node is renewed. Such a node is not examined again. */
export function isRenewed({ sightings }: GraderContext, node: string): boolean {
  return sightings.has(`renewed/${node}`)
}

export async function allRenewed(context: GraderContext): Promise<Verdict> {
  const open = CONTROL_PLANES.filter((node) => !isRenewed(context, node))
  const verdicts = await Promise.all(open.map((node) => nodeRenewed(context, node)))
  const untouched = open.filter((_, i) => verdicts[i]?.code === 'not-renewed')
  if (untouched.length === CONTROL_PLANES.length) {
    return fail('not-renewed', 'No node has new certificates yet. Renew them with kubeadm.')
  }
  const others = and(...verdicts.filter(({ code }) => code !== 'not-renewed'))
  if (others.status === 'fail') return others
  if (untouched.length > 0) {
    const has = agreed(untouched.length, 'has', 'have')
    const message = `${listed(untouched)} still ${has} the old certificates. Renew those as well.`
    return fail('node-left-out', message)
  }
  return others.status === 'error'
    ? others
    : pass('All three nodes have new certificates, and their servers present them.')
}

async function nodeRenewed(context: GraderContext, node: string): Promise<Verdict> {
  const from = context.now()
  const read = await context.query.exec(node, READ_FILES)
  if (!read.ok) {
    return error('not-observed', `The certificates on ${node} could not be read: ${read.reason}.`)
  }
  const left = filesToRenew(context, read.value.stdout)
  if (left.length === LEAF_FILES.length) return fail('not-renewed', `${node} is not renewed.`)
  if (left.length > 0) {
    return fail(
      'partly-renewed',
      `On ${node}, ${listed(left)} ${agreed(left.length, 'has', 'have')} no certificate that is signed by the correct CA and valid for ${RENEWED_FOR_DAYS} more days. Renew all certificates on that node.`,
    )
  }
  const served = and(...(await Promise.all(SERVERS.map((each) => presents(context, node, each)))))
  if (served.status === 'pass')
    context.sightings.set(`renewed/${node}`, { from, to: context.now() })
  return served
}

/** Root on a node decides what its files seem to contain, but a handshake shows what clients get. */
async function presents(
  context: GraderContext,
  node: string,
  { name, port }: (typeof SERVERS)[number],
): Promise<Verdict> {
  const served = await context.query.servedCertificate(node, port)
  const server = `${name} on ${node}`
  if (!served.ok) {
    const message = `${server} is not responding on port ${port}. Wait until it is running again.`
    return unobservable(context, ['processes']) ?? fail('server-down', message)
  }
  if (served.value.trusted && lasts(context, served.value.expires)) return pass('')
  const which = served.value.trusted ? 'its old certificate' : 'a certificate that clients reject'
  return fail(
    'wrong-certificate-served',
    `${server} presents ${which} on port ${port}. Check the file named in its manifest.`,
  )
}

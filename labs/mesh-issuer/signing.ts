/** Makes the lab's trust anchor, and issuers that it has signed. The files are on cp-1, where learners do not work. */
import type { SetupContext } from '../../src/grading/index.ts'
import { kubectl } from '../shared/kubectl.ts'

export const SECRET = 'linkerd-identity-issuer'
export const TRUST_ROOTS = 'linkerd-identity-trust-roots'
const FOLDER = '/var/lib/trust-anchor'

const NEW_KEY = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc'
const USAGE = '-addext keyUsage=critical,keyCertSign,cRLSign'

const MAKE_ANCHOR = `mkdir -p ${FOLDER} && cd ${FOLDER}
openssl req -x509 ${NEW_KEY} ${USAGE} -subj /CN=root.linkerd.cluster.local -days 3650 -keyout ca.key -out ca.crt`

/** Uses `openssl ca`, because the other commands of OpenSSL 3.0 count only in days. */
const MAKE_ISSUER = `cd ${FOLDER} && : >index
cat >ca.cnf <<END
[ca]
default_ca = anchor
[anchor]
database = index
new_certs_dir = .
rand_serial = yes
default_md = sha256
copy_extensions = copy
policy = names
[names]
commonName = supplied
END
openssl req -new ${NEW_KEY} ${USAGE} -addext basicConstraints=critical,CA:TRUE,pathlen:0 \\
  -subj /CN=identity.linkerd.cluster.local -keyout issuer.key -out issuer.csr
openssl ca -batch -notext -config ca.cnf -cert ca.crt -keyfile ca.key -in issuer.csr -out issuer.crt \\
  -enddate "$(date -u -d "+$1 seconds" +%y%m%d%H%M%SZ)"`

export async function makeAnchor(lab: SetupContext): Promise<void> {
  await lab.exec('cp-1', ['sh', '-es'], { input: MAKE_ANCHOR })
}

export function readSigningFile(lab: SetupContext, name: string): Promise<string> {
  return lab.readFile('cp-1', `${FOLDER}/${name}`)
}

/** Puts a new issuer into identity's Secret, and returns its certificate. */
export async function installIssuer(lab: SetupContext, seconds: number): Promise<string> {
  await lab.exec('cp-1', ['sh', '-es', String(seconds)], { input: MAKE_ISSUER })
  const cert = await readSigningFile(lab, 'issuer.crt')
  const stringData = { 'crt.pem': cert, 'key.pem': await readSigningFile(lab, 'issuer.key') }
  await patch(lab, `secret/${SECRET}`, { stringData })
  return cert
}

/** Changes an object of Linkerd. The change is not on the command line, because the evidence shows that. */
export async function patch(lab: SetupContext, object: string, change: object): Promise<void> {
  const file = `${FOLDER}/patch.json`
  await lab.writeFile('cp-1', file, JSON.stringify(change), 0o600)
  await kubectl(lab, '-n', 'linkerd', 'patch', object, '--patch-file', file)
}

/** Reads the certificates that kubeadm manages on a control plane node. */
import { X509Certificate } from 'node:crypto'
import type { GraderContext } from '../../src/grading/index.ts'
import { DAY_MS, OUTPUT_CHARACTERS, RENEWED_FOR_DAYS } from './limits.ts'

const FOLDER = '/etc/kubernetes/'

/** The files of each authority's certificates. super-admin.conf is left out, because it belongs in a safe. */
export const SIGNED_BY: Readonly<Record<string, readonly string[]>> = {
  'pki/ca.crt': [
    'admin.conf',
    'controller-manager.conf',
    'scheduler.conf',
    'pki/apiserver.crt',
    'pki/apiserver-kubelet-client.crt',
  ],
  'pki/etcd/ca.crt': [
    'pki/apiserver-etcd-client.crt',
    'pki/etcd/healthcheck-client.crt',
    'pki/etcd/peer.crt',
    'pki/etcd/server.crt',
  ],
  'pki/front-proxy-ca.crt': ['pki/front-proxy-client.crt'],
}
export const LEAF_FILES = Object.values(SIGNED_BY).flat()

/** Prints `PATH:BASE64` for the lines of these files that belong to a certificate, and nothing of their keys. */
export const READ_FILES = [
  ...['grep', '-sHE', '--devices=skip', '^[A-Za-z0-9+/=]+$|client-certificate-data:'],
  ...[...Object.keys(SIGNED_BY), ...LEAF_FILES].map((file) => FOLDER + file),
]

/** The files that have no renewed certificate from their authority, according to the output of `READ_FILES`. */
export function filesToRenew(context: GraderContext, output: string): string[] {
  const lines = output.slice(0, OUTPUT_CHARACTERS).split('\n')
  const read = (file: string): X509Certificate | null =>
    certificateIn(
      lines
        .filter((line) => line.startsWith(`${FOLDER}${file}:`))
        .map((line) => line.slice(line.lastIndexOf(':') + 1))
        .join(''),
    )
  return Object.entries(SIGNED_BY).flatMap(([authorityFile, files]) => {
    const authority = read(authorityFile)
    return files.filter((file) => {
      const leaf = read(file)
      const isRenewed = leaf && lasts(context, leaf.validTo)
      return !(isRenewed && authority && leaf.checkIssued(authority))
    })
  })
}

/** Decodes the body of a PEM file, or a whole PEM file as a kubeconfig embeds it. Null if it is neither. */
export function certificateIn(base64: string): X509Certificate | null {
  try {
    return new X509Certificate(Buffer.from(base64, 'base64'))
  } catch {
    return null
  }
}

/** Whether a certificate that expires at this time counts as renewed. */
export function lasts(context: GraderContext, expires: string): boolean {
  return context.history.msOf(expires) - context.now() > RENEWED_FOR_DAYS * DAY_MS
}

import { type Figure, box, structure } from '../../src/site/figures/index.ts'

/** kubeadm's defaults. */
const CA_YEARS = 10
const CERTIFICATE_YEARS = 1

/** The certificates have the names that `kubeadm certs check-expiration` prints. */
const AUTHORITIES = [
  {
    name: 'Cluster CA',
    file: 'ca.crt',
    signs: [
      'apiserver',
      'apiserver-kubelet-client',
      'scheduler.conf',
      'controller-manager.conf',
      'admin.conf, super-admin.conf',
      'kubelet client certificates',
    ],
  },
  {
    name: 'etcd CA',
    file: 'etcd/ca.crt',
    signs: ['etcd-server, etcd-peer', 'etcd-healthcheck-client', 'apiserver-etcd-client'],
  },
  { name: 'Front proxy CA', file: 'front-proxy-ca.crt', signs: ['front-proxy-client'] },
]

export const figure: Figure = structure({
  title: 'kubeadm’s three CAs and what they sign',
  about: `${AUTHORITIES.map(({ name, signs }) => `${name} signs: ${signs.join(', ')}.`).join(' ')} By default, a CA is valid for ${CA_YEARS} years and a certificate for ${CERTIFICATE_YEARS} year.`,
  rows: AUTHORITIES.map(({ name, file, signs }) => [
    box(name, { note: file, tone: 'lead', span: 4 }),
    box('', { id: `signed by ${name}`, note: signs.join('\n'), span: 5 }),
  ]),
  links: AUTHORITIES.map(({ name }) => ({ from: name, to: `signed by ${name}` })),
  groups: [
    { name: `valid for ${CA_YEARS} years`, around: AUTHORITIES.map(({ name }) => name) },
    {
      name: `valid for ${CERTIFICATE_YEARS} year`,
      around: AUTHORITIES.map(({ name }) => `signed by ${name}`),
      tone: 'warn',
    },
  ],
})

import { type Figure, box, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: "What a proxy gets from Linkerd's control plane",
  about:
    'The proxy injector adds linkerd-proxy to each new Pod. identity signs the certificate for that proxy. destination, whose Pods also run the policy controller, sends the proxy endpoints and policy. Requests go from proxy to proxy over mutual TLS, and never through the control plane.',
  rows: [
    [
      box('proxy injector', { note: 'admission webhook' }),
      box('identity', { note: 'certificate authority' }),
      box('destination', { note: 'with the policy controller' }),
    ],
    [box('linkerd-proxy', { note: 'sidecar in each meshed Pod', tone: 'lead', span: 1 })],
    [box("another Pod's proxy")],
  ],
  links: [
    { from: 'proxy injector', to: 'linkerd-proxy', label: 'adds it to\nnew Pods' },
    { from: 'identity', to: 'linkerd-proxy', label: 'signs its\ncertificate' },
    { from: 'destination', to: 'linkerd-proxy', label: 'sends endpoints\nand policy' },
    {
      from: 'linkerd-proxy',
      to: "another Pod's proxy",
      label: 'requests over mTLS',
      tone: 'ok',
      heads: 'both',
    },
  ],
})

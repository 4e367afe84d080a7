import { type Figure, chain } from '../../src/site/figures/index.ts'

/** Linkerd's default lifetimes. */
const INSTALLED_LIFETIME = '1 year'
const PROXY_LIFETIME = '24 hours'

const manual = { aside: `${INSTALLED_LIFETIME}\nYou renew it`, asideTone: 'warn' } as const

export const figure: Figure = chain({
  title: "Linkerd's certificate chain: each one signs the next",
  asides: 'Default lifetime',
  links: [
    {
      name: 'Trust anchor',
      note: 'in the ConfigMap\n`linkerd-identity-trust-roots`',
      ...manual,
    },
    {
      name: 'Issuer',
      note: 'in the Secret\n`linkerd-identity-issuer`',
      ...manual,
    },
    {
      name: 'Proxy certificate',
      note: "in each proxy's memory",
      aside: `${PROXY_LIFETIME}\nThe proxy renews it`,
    },
  ],
})

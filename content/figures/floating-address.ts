import { ENDPOINT } from '../../src/lab/blueprint/facts.ts'
import { type Figure, PORTS, box, machine, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'Two load balancers share one virtual IP',
  about: `Clients connect to the virtual IP ${ENDPOINT.address}. lb-1 holds it, and its keepalived sends VRRP heartbeats to the standby, lb-2, which takes the address if they stop. HAProxy on both hosts has the same three API servers as its backend.`,
  rows: [
    [box('clients', { note: `\`https://${ENDPOINT.name}:${PORTS.api}\`` })],
    [box('virtual IP', { note: `\`${ENDPOINT.address}\``, tone: 'lead' })],
    [
      machine('lb-1', [{ name: 'keepalived', state: 'leads', note: 'MASTER' }, 'HAProxy']),
      machine('lb-2', [{ name: 'keepalived', state: 'standby', note: 'BACKUP' }, 'HAProxy']),
    ],
    [box('API servers', { note: 'cp-1, cp-2, cp-3', span: 1 })],
  ],
  links: [
    { from: 'clients', to: 'virtual IP', tone: 'lead' },
    { from: 'virtual IP', to: 'lb-1', label: 'now', tone: 'lead' },
    { from: 'virtual IP', to: 'lb-2', label: 'on failover', tone: 'idle' },
    { from: 'lb-1/keepalived', to: 'lb-2/keepalived', label: 'VRRP heartbeats' },
    { from: 'lb-1', to: 'API servers', tone: 'lead' },
    { from: 'lb-2', to: 'API servers', tone: 'idle' },
  ],
})

import { type Figure, box, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'Proxy injection and the failure policy',
  about:
    'The API server calls the proxy injector before it stores a new Pod. If the call succeeds, the Pod is stored with a proxy. If the call fails, the failure policy decides: Ignore stores the Pod without a proxy, and Fail rejects it.',
  rows: [
    [
      box('API server', { note: 'receives a new Pod' }),
      box('proxy injector', { note: 'admission webhook', tone: 'lead' }),
    ],
    [box('Call succeeds'), box('Call fails', { note: '`failurePolicy` decides', span: 2 })],
    [
      box('Pod created', { id: 'meshed', note: 'with a proxy', tone: 'ok' }),
      box('Pod created', { id: 'unmeshed', note: 'without a proxy', tone: 'warn' }),
      box('Pod rejected', { tone: 'bad' }),
    ],
  ],
  links: [
    { from: 'API server', to: 'proxy injector', label: 'calls' },
    { from: 'API server', to: 'Call succeeds' },
    { from: 'API server', to: 'Call fails' },
    { from: 'Call succeeds', to: 'meshed' },
    { from: 'Call fails', to: 'unmeshed', label: '`Ignore`' },
    { from: 'Call fails', to: 'Pod rejected', label: '`Fail`' },
  ],
})

import { type Figure, sequence } from '../../src/site/figures/index.ts'

/** How long `kubectl drain` waits before it retries a rejected eviction. */
const RETRY_SECONDS = 5

export const figure: Figure = sequence({
  title: 'A drain evicts Pods only as fast as their budget allows',
  about: `kubectl drain cordons the node and requests an eviction for each Pod. In this example, the PodDisruptionBudget allows one disruption, so the API server evicts Pod A and rejects the eviction of Pod B with status 429. kubectl retries every ${RETRY_SECONDS} s, and succeeds once the replacement for Pod A is ready.`,
  lanes: { drain: '`kubectl drain`', api: 'API server', budget: 'Budget (PDB)' },
  steps: [
    {
      say: 'The drain cordons the node, so no new Pods are scheduled there.',
      draw: [{ from: 'drain', to: 'api', label: 'cordon the node' }],
    },
    {
      say: 'It requests an eviction for each Pod. This budget allows one disruption.',
      draw: [
        { from: 'drain', to: 'api', label: 'evict Pod A' },
        { from: 'budget', to: 'api', label: '1 allowed', tone: 'ok' },
        { on: ['api'], note: 'deletes Pod A', tone: 'ok' },
      ],
    },
    {
      say: 'The budget is now used up, so the API server rejects the next eviction.',
      draw: [
        { from: 'drain', to: 'api', label: 'evict Pod B' },
        { from: 'budget', to: 'api', label: '0 allowed', tone: 'bad' },
        { from: 'api', to: 'drain', label: '429, try later', tone: 'bad' },
      ],
    },
    {
      say: `The drain retries every ${RETRY_SECONDS} s, and succeeds once Pod A’s replacement is ready.`,
      draw: [
        { on: ['budget'], note: 'new Pod is ready' },
        { from: 'drain', to: 'api', label: 'retry Pod B' },
        { from: 'budget', to: 'api', label: '1 allowed', tone: 'ok' },
        { on: ['api'], note: 'deletes Pod B', tone: 'ok' },
      ],
    },
  ],
})

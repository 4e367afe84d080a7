import { type Figure, box, structure } from '../../src/site/figures/index.ts'

export const figure: Figure = structure({
  title: 'From a Knative Service to a Deployment',
  about:
    'You apply a Knative Service. The API server calls the webhook to fill in defaults and validate the object, then stores it. The controller creates a Configuration and a Route for the Service, a Revision for each version of the Configuration, and a Deployment for each Revision. The Route decides which Revision gets the traffic.',
  rows: [
    [
      box('API server', { note: '`kubectl apply`' }),
      box('webhook', { note: 'sets defaults, validates' }),
    ],
    [box('Knative Service', { note: 'the only object you write', tone: 'lead', span: 1 })],
    [box('Configuration', { note: 'what to run' }), box('Route', { note: 'where traffic goes' })],
    [box('Revision', { note: 'one version' }), box('Deployment', { note: "the Revision's Pods" })],
  ],
  links: [
    { from: 'API server', to: 'webhook', label: 'calls' },
    { from: 'API server', to: 'Knative Service', label: 'stores' },
    { from: 'Knative Service', to: 'Configuration' },
    { from: 'Knative Service', to: 'Route' },
    { from: 'Configuration', to: 'Revision' },
    { from: 'Route', to: 'Revision', tone: 'idle' },
    { from: 'Revision', to: 'Deployment' },
  ],
  groups: [
    {
      name: 'created by the controller',
      around: ['Configuration', 'Route', 'Revision', 'Deployment'],
    },
  ],
})

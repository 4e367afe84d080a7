/** Writes an Event about each object that the cluster accepts and the lab does not carry out. */
import { type KubeClient, listAndWatch } from '../../../lib/kube-client/index.ts'
import { anyServer, type ApiServers } from '../any-server.ts'
import { writeOwnEvent } from '../own-event.ts'
import { type Accepted, type Kind, KINDS, type LabFacts, type Rule, rulesFor } from './rules.ts'

/** Watches until `signal` aborts. */
export function warnOfNoEffect(api: ApiServers, lab: LabFacts, signal: AbortSignal): void {
  for (const kind of KINDS) {
    const server = anyServer(api)
    if (!server) return
    const { client, onLost } = server
    const warn = warningsOf(kind, client, lab)
    void listAndWatch<Accepted>(
      client,
      kind.path,
      {
        onSync: (items) => items.forEach(warn.see),
        onEvent: ({ type, object }) => (type === 'DELETED' ? warn.forget : warn.see)(object),
      },
      signal,
      { onLost },
    )
  }
}

function warningsOf(kind: Kind, client: KubeClient, lab: LabFacts) {
  /** Names of the Events that were written, or are about to be. */
  const written = new Set<string>()
  /** One Event at a time, so that a hundred new objects do not delay the recorder's probes. */
  let turn = Promise.resolve()

  async function write(object: Accepted, rule: Rule): Promise<void> {
    const { name = '', namespace = 'default', uid = '' } = object.metadata ?? {}
    const about = { apiVersion: kind.apiVersion, kind: kind.kind, name, namespace, uid }
    const event = { ...rule, name: eventName(object, rule), about, type: 'Warning' } as const
    // Unless the Event exists, the next change or list of the object tries again.
    if (!(await writeOwnEvent(client, event))) written.delete(event.name)
  }

  return {
    see: (object: Accepted): void => {
      for (const rule of rulesFor(kind, object, lab)) {
        if (written.has(eventName(object, rule))) continue
        written.add(eventName(object, rule))
        turn = turn.then(() => write(object, rule))
      }
    },
    forget: (object: Accepted): void => {
      for (const rule of kind.rules) written.delete(eventName(object, rule))
    },
  }
}

/** The name is the same after a pause, so the API keeps only the first Event. */
const eventName = ({ metadata }: Accepted, { reason }: Rule): string =>
  `${reason.toLowerCase()}.${metadata?.uid}`

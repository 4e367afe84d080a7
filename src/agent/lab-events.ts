/** Events for the clients that watch the lab: derives the map from the evidence, and publishes what changes. */
import { EventEmitter } from 'node:events'
import { initialMap, reduceMap } from '../evidence/lab-map.ts'
import type { AgentEvent } from '../wire/agent-api.ts'
import type { Evidence } from '../wire/evidence.ts'
import type { NodeSummary } from '../wire/lab.ts'
import type { Results } from '../wire/results.ts'
import type { MapState } from '../wire/state.ts'

/** Kinds of evidence that are sent to pages immediately. Pages learn of all other evidence through the map. */
const NOTABLE = new Set<Evidence['kind']>([
  'fault',
  'lease',
  'process',
  'verdict',
  'lab',
  'node',
  'gap',
  'note',
])

export interface LabEvents {
  readonly map: MapState
  apply(line: Evidence): void
  publish(event: AgentEvent): void
  /** Publishes the map if it has changed since it was last published and there are listeners. */
  publishMap(): void
  /** Publishes the results, unless they are the same as those published last. Returns whether they were published. */
  publishResults(results: Results): boolean
  /** Resets the map. Called when a new epoch starts. */
  reset(): void
  listen(listener: (event: AgentEvent) => void): () => void
}

export function createLabEvents(nodes: readonly NodeSummary[]): LabEvents {
  const events = new EventEmitter<{ event: [AgentEvent] }>()
  events.setMaxListeners(0)
  let map = initialMap(nodes)
  let mapTold: MapState | undefined
  let resultsTold = ''
  const publish = (event: AgentEvent) => void events.emit('event', event)
  return {
    get map() {
      return map
    },
    publish,
    apply(line) {
      map = reduceMap(map, line)
      if (NOTABLE.has(line.kind)) publish({ type: 'evidence', line })
    },
    publishMap() {
      if (map === mapTold || events.listenerCount('event') === 0) return
      mapTold = map
      publish({ type: 'map', map })
    },
    publishResults(results) {
      const text = JSON.stringify(results)
      if (text === resultsTold) return false
      resultsTold = text
      publish({ type: 'results', results })
      return true
    },
    reset() {
      map = initialMap(nodes)
    },
    listen(listener) {
      events.on('event', listener)
      return () => events.off('event', listener)
    },
  }
}

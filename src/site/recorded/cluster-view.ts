/** The map, the timeline and the verdicts of a recording, at the position of its deck. */
import { isStory } from '../../evidence/debriefing/exercise.ts'
import type { Recording } from '../../evidence/recording/index.ts'
import { el } from '../elements/dom.ts'
import type { RecordedVerdicts } from '../lab-state/store.ts'
import { playbackOf } from '../replay/playback.ts'
import { replayMap } from '../replay/replay-view.ts'
import { replayTimeline } from '../replay/replay-timeline.ts'
import type { Deck } from './deck.ts'

interface ClusterView {
  readonly map: HTMLElement
  readonly timeline: HTMLElement
  /** The object is the same as long as no verdict has changed. */
  readonly verdictsAt: (ms: number) => RecordedVerdicts
}

export function clusterView(recording: Recording, deck: Deck, signal: AbortSignal): ClusterView {
  const playback = playbackOf({
    ...recording,
    lines: recording.lines.filter((line) => !isStory(line)),
  })
  deck.events = playback.story.map(({ ms }) => ms)
  const history: { ms: number; verdicts: RecordedVerdicts }[] = [{ ms: -Infinity, verdicts: {} }]
  for (const line of recording.lines)
    if (line.kind === 'verdict')
      history.push({ ms: line.ms, verdicts: { ...history.at(-1)?.verdicts, [line.task]: line } })
  const map = replayMap(playback, deck.player, signal)
  // It scrolls in a low window.
  map.tabIndex = 0
  const timeline = replayTimeline(playback, deck.player)
  timeline.toggleAttribute('data-hides-future', true)
  return {
    map,
    timeline: el('div', { class: 'replay' }, timeline),
    verdictsAt: (at) => history.findLast(({ ms }) => ms <= at)?.verdicts ?? {},
  }
}

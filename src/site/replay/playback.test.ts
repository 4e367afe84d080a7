import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { initialMap, reduceMap } from '../../evidence/map/lab-map.ts'
import { formatRecording } from '../../evidence/recording/index.ts'
import { playbackNamed, recordingNames } from './recordings.ts'

/** Largest size of a recording. A page with several recordings may be read over a phone's network. */
const MAX_BYTES = 60_000

describe.each(recordingNames())('the recording %s', (name) => {
  const { head, lines, timeline, from, to, story, mapAt, toldAt } = playbackNamed(name)

  it('is small and starts before it ends', () => {
    expect(gzipSync(formatRecording({ head, lines })).length).toBeLessThan(MAX_BYTES)
    expect(from).toBeLessThan(to)
    expect(story.every(({ ms }) => ms >= from && ms <= to)).toBe(true)
  })

  it('shows the same map as the agent at each moment', () => {
    let live = initialMap(head.nodes)
    lines.forEach((line, index) => {
      live = reduceMap(live, line)
      // If several lines have the same time, `mapAt` returns the map after the last of them.
      if (lines[index + 1]?.ms !== line.ms) expect(mapAt(line.ms)).toEqual(live)
    })
  })

  it('starts with a healthy lab and describes what is done to it', () => {
    const { lab, quorum } = mapAt(from)
    expect(lab).toBe('ready')
    expect(quorum?.healthy).toBe(quorum?.members)
    expect(
      timeline.marks.some(({ kind, ms }) => kind === 'fault' && ms > from) || story.length > 0,
    ).toBe(true)
    expect(toldAt(to)).toBe(story.at(-1)?.words)
  })
})

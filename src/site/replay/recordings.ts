/**
 * Reads the course's short recordings when the site is built: those that a script has made, and clips of the lessons'
 * recordings. Paths are relative to the checkout, which is the working directory of the build.
 */
import { readFileSync, readdirSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import clipped from '../../../content/recordings/clips.json' with { type: 'json' }
import {
  type Recording,
  linesUntil,
  parseRecording,
  recordingFileOf,
} from '../../evidence/recording/index.ts'
import { type Playback, playbackOf } from './playback.ts'

interface Clip {
  readonly title: string
  readonly lesson: string
  /** The first and the last step, counted from 1. */
  readonly steps: readonly number[]
  /** A part of the first step's commands, which shows when the lesson's steps have moved. */
  readonly begins: string
}

export const CLIPS: ReadonlyMap<string, Clip> = new Map(Object.entries(clipped))
const FOLDER = 'src/site/public/recordings'
const ENDING = '.jsonl.gz'
/** How much a clip shows before its first step and after its last. Less than the pause between two steps. */
const MARGIN_MS = 1_400

export function recordingNames(): readonly string[] {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith(ENDING))
  return [...files.map((file) => file.slice(0, -ENDING.length)), ...CLIPS.keys()].sort()
}

const read = (file: string): Recording => parseRecording(gunzipSync(readFileSync(file)).toString())

/** Throws if there is no such recording, so that the build fails with its name. */
export function recordingNamed(name: string): Recording {
  const clip = CLIPS.get(name)
  if (!clip) return read(`${FOLDER}/${name}${ENDING}`)
  const { head, lines } = read(recordingFileOf(clip.lesson))
  const [first, last] = clip.steps.map((n) => head.steps?.[n - 1])
  if (!first?.commands.includes(clip.begins) || !last)
    throw new Error(
      `The steps of ${clip.lesson} have moved. Correct ${name} in content/recordings/clips.json.`,
    )
  const [from, to] = [first.from - MARGIN_MS, last.to + MARGIN_MS]
  return {
    head: { ...head, title: clip.title, from, to, steps: [] },
    lines: linesUntil(lines, to),
  }
}

export const playbackNamed = (name: string): Playback => playbackOf(recordingNamed(name))

/** Decides what the files of a submission are: its script, manifests, answers or recording. Pure. */
import { basename, dirname } from 'node:path'
import { HalabError } from '../errors.ts'
import { textOf } from '../text-file.ts'
import type { GradeNote } from '../wire/grades.ts'
import {
  isAnswersName,
  isMainScriptName,
  isManifestName,
  isRecordingName,
  isScriptName,
} from './file-names.ts'
import type { SubmittedFile } from './files.ts'
import { GRADE_LIMITS } from './limits.ts'

export type Work =
  | { readonly kind: 'empty' }
  | { readonly kind: 'recording'; readonly file: SubmittedFile }
  | LabWork

/** Work that needs a lab. */
export interface LabWork {
  readonly kind: 'lab'
  /** All files. Scripts, manifests and answers are in UTF-8 and have Linux line ends. */
  readonly files: readonly SubmittedFile[]
  readonly script: string | null
  /** Paths of the manifests that halab applies, in their order. */
  readonly manifests: readonly string[]
  /** The text of the file `answers`. */
  readonly answers: string | null
  readonly notes: readonly GradeNote[]
}

/** Throws `nothing-to-run`, `several-scripts`, `several-recordings`. */
export function workOf(submitted: readonly SubmittedFile[]): Work {
  const files = submitted.map((file) => (isText(file) ? forLinux(file) : file))
  const filled = files.filter(({ content }) => /\S/.test(content.toString('latin1')))
  if (filled.length === 0) return { kind: 'empty' }
  const scripts = filled.filter(isScript)
  const script = mainOf(scripts)
  const commands = commandsIn(scripts)
  const manifests = filled.filter(isManifest).filter((file) => !isNamedIn(commands, file))
  const recordings = filled.filter(isRecording)
  if (!script && manifests.length === 0 && recordings.length > 0)
    return { kind: 'recording', file: onlyRecording(recordings) }
  const [answers] = topmost(filled.filter(({ path }) => isAnswersName(basename(path))))
  if (!script && manifests.length === 0 && !answers)
    throw new HalabError('nothing-to-run', `halab cannot run ${listed(filled)}.`, {
      hint: 'Submit a shell script (.sh), manifests (.yaml), a file named answers, or a recording.',
    })
  const unused = filled.filter(
    (file) =>
      (isRecording(file) || isScript(file) || isAnswersName(basename(file.path))) &&
      file !== script &&
      file !== answers &&
      !isNamedIn(commands, file),
  )
  const converted = files.filter((file, at) => file !== submitted[at])
  return {
    kind: 'lab',
    files,
    script: script?.path ?? null,
    manifests: manifests.map(({ path }) => path),
    answers: answers?.content.toString() ?? null,
    notes: [
      ...noteOn(converted, 'saved-on-windows', 'Windows line ends or encodings were converted in'),
      ...noteOn(unused, 'files-not-used', 'halab did not run or judge'),
    ],
  }
}

const noteOn = (files: readonly SubmittedFile[], code: string, words: string): GradeNote[] =>
  files.length > 0 ? [{ code, message: `${words} ${listed(files)}.` }] : []

const startOf = ({ content }: SubmittedFile): string => textOf(content.subarray(0, 200))

const isScript = (file: SubmittedFile): boolean =>
  isScriptName(file.path) || /^#!.*\b(ba|da|z)?sh\b/.test(startOf(file))

const isManifest = ({ path, content }: SubmittedFile): boolean =>
  isManifestName(basename(path)) && content.includes('apiVersion')

const isRecording = (file: SubmittedFile): boolean =>
  isRecordingName(file.path) ||
  /(?<!\.tar)\.gz$/i.test(file.path) ||
  startOf(file).startsWith('{"recording":')

function isText(file: SubmittedFile): boolean {
  const name = basename(file.path)
  return isScript(file) || isManifestName(name) || isAnswersName(name)
}

/** Returns the same object if the file needs no change. */
function forLinux(file: SubmittedFile): SubmittedFile {
  const { content } = file
  const hasMark = /^(\xef\xbb\xbf|\xff\xfe)/.test(content.toString('latin1', 0, 3))
  if (!hasMark && !content.includes('\r')) return file
  const text = textOf(content)
  // Without any line feed, carriage returns are the line ends, and bash would see a single line.
  const hasLineFeeds = text.includes('\n')
  if (hasLineFeeds && !hasMark && !content.includes('\r\n')) return file
  return { ...file, content: Buffer.from(hasLineFeeds ? text : text.replaceAll('\r', '\n')) }
}

function mainOf(scripts: readonly SubmittedFile[]): SubmittedFile | undefined {
  const named = scripts.filter(({ path }) => isMainScriptName(basename(path)))
  const candidates = topmost(named.length > 0 ? named : scripts)
  if (candidates.length <= 1) return candidates[0]
  throw new HalabError('several-scripts', `It is unclear which to run: ${listed(candidates)}.`, {
    hint: 'Name one of them solution.sh. It can call the others.',
  })
}

function onlyRecording(recordings: readonly SubmittedFile[]): SubmittedFile {
  const [first, second] = recordings
  if (first && !second) return first
  throw new HalabError('several-recordings', `It is unclear which counts: ${listed(recordings)}.`, {
    hint: 'Submit one recording.',
  })
}

/** The text of the scripts without the lines that are comments. */
function commandsIn(scripts: readonly SubmittedFile[]): string {
  return scripts
    .map(({ content }) => content.toString('utf8', 0, GRADE_LIMITS.searchedBytes))
    .join('\n')
    .slice(0, GRADE_LIMITS.searchedBytes)
    .replace(/^[ \t]*#.*/gm, '')
}

/** A script that names a manifest or its folder decides itself when and where the manifest is used. */
function isNamedIn(commands: string, { path }: SubmittedFile): boolean {
  const folder = dirname(path)
  const names = [basename(path), ...(folder === '.' ? [] : [`${folder}/`, `-f ${folder}`])]
  return names.some((name) => mentions(commands, name))
}

/** `web.yaml` does not mention `b.yaml`. */
function mentions(commands: string, name: string): boolean {
  const before = commands.split(name).slice(0, -1)
  return before.some((text) => !/[\p{L}\p{N}_-]/u.test(text.slice(-1)))
}

function topmost(files: readonly SubmittedFile[]): SubmittedFile[] {
  const depthOf = ({ path }: SubmittedFile) => path.split('/').length
  const least = Math.min(...files.map(depthOf))
  return files.filter((file) => depthOf(file) === least)
}

function listed(files: readonly SubmittedFile[]): string {
  const shown = files.slice(0, 5).map(({ path }) => path)
  const more = files.length - shown.length
  return shown.join(', ') + (more > 0 ? ` and ${more} more` : '')
}

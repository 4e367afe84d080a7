/** Reads the names that Moodle and Canvas give to the files and folders of a bulk download. Pure. */
import type { LmsLearner } from '../wire/grades.ts'

export interface LmsName {
  readonly learner: LmsLearner
  /** The part of the name that stands for the learner. All files of a submission have the same. */
  readonly id: string
  /** The name that the learner gave to the file. Empty for a folder of Moodle. */
  readonly rest: string
}

/**
 * `Ann Lee_31_assignsubmission_file`, with `_` and the file's name if the download has no folders. Moodle replaces `_`
 * in people's names, and its default group has no number (mod/assign/classes/downloader.php).
 */
const MOODLE =
  /^(?<id>(?<name>[^_]+)(?:_(?<number>\d+))?)_assignsubmission_[a-z\d]+(?:_(?<rest>.*))?$/s
/**
 * `leeann_LATE_31_907_solution.sh`: the name, the user's id, the file's id and its name. Anonymous grading has
 * `anon_Ab3xY` for the first two, and a text entry has no file id (lib/content_zipper.rb).
 */
const CANVAS_FILE = String.raw`_(?:[1-9]\d*_(?<rest>.+)|(?<page>text\.html|link\.html))$`
const CANVAS = [
  String.raw`^(?<late>LATE_)?(?<number>anon_[A-Za-z\d]{5})`,
  String.raw`^(?<name>[\p{Ll}\p{Lo}\p{Lm}\p{M}\d_]+?)_(?<late>LATE_)?(?<number>[1-9]\d*)`,
].map((learner) => new RegExp(learner + CANVAS_FILE, 'su'))

/** Returns undefined for a name that neither platform would give. */
export function lmsNameOf(fileName: string): LmsName | undefined {
  const moodle = MOODLE.exec(fileName)?.groups
  if (moodle) {
    const { id = '', name = '', number = null, rest = '' } = moodle
    return { learner: { lms: 'moodle', name, id: number, late: false }, id, rest }
  }
  const canvas = CANVAS.map((pattern) => pattern.exec(fileName)?.groups).find(Boolean)
  if (!canvas) return undefined
  const { name = '', number = '', late, rest, page = '' } = canvas
  return {
    learner: { lms: 'canvas', name, id: number, late: late !== undefined },
    id: name === '' ? number : `${name}_${number}`,
    rest: rest ?? page,
  }
}

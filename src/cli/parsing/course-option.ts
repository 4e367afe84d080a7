/** The option with which commands work on a course in another folder. */
import { Option } from 'commander'
import { courseFolder } from '../../course/own/folder.ts'

export interface ForCourse {
  /** Absolute path of the course's folder. If absent, the command works on halab's own course. */
  readonly course?: string
}

/** The option's value is an absolute path. Parsing it throws `bad-course`. */
export function courseOption(
  description = 'use the course in this folder, which replaces or extends halab’s',
): Option {
  return new Option('--course <dir>', description).argParser(courseFolder)
}

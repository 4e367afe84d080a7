import type { RunBlock } from '../../site/run-block.ts'

export interface LessonBlock extends RunBlock {
  /** Line of the fence in the lesson's file, counted from 1. */
  readonly line: number
  /** Set for a step in a comment, which readers work out themselves. */
  readonly unshown?: true
}

/** Reads the commands that lessons show, and runs all of them in their labs, so that a broken command is noticed. */
export { type Lesson, readCourse } from './course.ts'
export { withInvestigations } from './investigation.ts'
export { type Disguises, disguised, isPlayed, lessonRecording } from './lesson-recording.ts'
export { LABS_WHILE_RECORDING, LESSON_RECORDING_BYTES, LESSON_SEED } from './limits.ts'
export {
  type BlockRow,
  type LessonReport,
  type RecordedLesson,
  lessonsLeft,
  runLessons,
  withEarlierParts,
} from './run-lessons.ts'

/**
 * A recorded run as a file of JSON lines. The first line says what was recorded, the others are evidence as the agent
 * wrote it. Pure: both the page and the commands read these files.
 */
export {
  type Recording,
  type RecordingHead,
  formatRecording,
  headLine,
  parseRecording,
} from './recording.ts'
export { downsampled, linesUntil } from './downsample.ts'
export { readRecording } from './read.ts'
export {
  type OutputEvent,
  RECORDING_ENDING,
  type RecordedStep,
  recordingFileOf,
  recordingPathOf,
} from './steps.ts'

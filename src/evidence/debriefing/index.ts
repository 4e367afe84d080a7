/**
 * The debriefing of an incident, of drills or of a game day, computed from the evidence alone. Pure: both the page and
 * `halab debrief` use it.
 */
export type { Block } from './blocks.ts'
export { type DebriefedRun, debrief } from './debrief.ts'
export { postMortem } from './markdown.ts'
export { reportOf } from './report.ts'

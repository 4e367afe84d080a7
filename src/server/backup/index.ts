/** `halab backup` and `halab restore`: the state folder as one file. Both work on the folder, and need no server. */
export { backUp, backUpToFile } from './back-up.ts'
export type { BackupSummary } from './format.ts'
export { restore } from './restore.ts'

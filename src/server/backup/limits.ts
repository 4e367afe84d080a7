/** All limits of backups, with the unit in the name and the reason beside it. */
export const BACKUP_LIMITS = {
  /** Longest line that describes a file. Linux allows 4096 bytes for a path. */
  lineBytes: 16 * 1024,
  /** Most files and folders. A run has six, and runs are kept for a month. */
  entries: 1_000_000,
  /** How long to wait for a busy database. A reader waits only while the server opens or closes it. */
  databaseBusyMs: 10_000,
  /** gzip's fastest level, because a class may need the processors. Evidence repeats itself, and shrinks well anyway. */
  gzipLevel: 1,
} as const

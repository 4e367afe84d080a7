/** Units of time, and times as the database and JSON have them. */
export const MINUTE_MS = 60_000
export const DAY_MS = 86_400_000

export const iso = (ms: number): string => new Date(ms).toISOString()

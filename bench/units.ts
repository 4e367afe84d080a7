/** Figures as the benchmarks print them. */

/** A megabyte has 1,000,000 bytes. */
export const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`

/** `share`: 1 is 100 %. */
export const percent = (share: number): string => `${(share * 100).toFixed(1)} %`

/** Lets the browser save a file that the page has made. */

/** The browser needs the address until it has begun to save the file. */
const KEPT_MS = 10_000

export function download(name: string, type: string, content: BlobPart): void {
  const url = URL.createObjectURL(new Blob([content], { type }))
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(url), KEPT_MS)
}

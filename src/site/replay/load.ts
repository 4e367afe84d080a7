/** Loads recordings that are part of the course, or on the server. */
import { HalabError } from '../../lib/errors.ts'
import { type Recording, readRecording } from '../../evidence/recording/index.ts'

/** Loads a recording from an address. Throws HalabError `no-recording`, `bad-recording` or `too-big`. */
export async function loadRecording(address: string): Promise<Recording> {
  return readRecording(await (await fetchRecorded(address)).blob(), 'The recording')
}

/** Fetches a recording, or a file that belongs to one. Throws HalabError `no-recording` or `in-exam`. */
export async function fetchRecorded(address: string): Promise<Response> {
  const response = await fetch(address, { credentials: 'same-origin' }).catch((cause: unknown) => {
    throw new HalabError('no-recording', 'The recording could not be loaded', {
      hint: 'Check your network connection, then load the page again.',
      cause,
    })
  })
  if (response.status === 409)
    throw new HalabError('in-exam', 'This recording is hidden until the end of an exam')
  if (!response.ok) {
    throw new HalabError('no-recording', `There is no recording here (status ${response.status})`, {
      hint: 'Runs are kept for 30 days.',
    })
  }
  return response
}

/** Settings of the reader that this browser remembers, unless its storage is blocked or full. */
type Setting =
  | 'dock'
  | 'engine'
  | 'lesson-width'
  | 'map-height'
  | 'timeline-height'
  | 'timeline'
  | 'font-size'
  | 'screen-reader'
  | 'option-is-meta'
  | 'certificate-name'
  | 'key-bar'
  | 'terminal-names'
  | 'route'
  | 'beside'
  | 'beside-front'
  | 'beside-share'
  | `design:${string}`
  | `hints:${string}`
  | `notices:${string}`
  | `predict:${string}`
  | `question:${string}`
  | `place:${string}`

/** Values that the browser could not store; they apply to this page only. */
const unkept = new Map<Setting, string>()

export function readSetting(name: Setting): string | null {
  const own = unkept.get(name)
  if (own !== undefined) return own
  try {
    return localStorage.getItem(`halab:${name}`)
  } catch {
    return null
  }
}

/** Deletes the answers that are stored in this browser. They belong to the learner's progress and are not settings. */
export function forgetAnswers() {
  const isAnswer = (name: string) => /^(question|predict|place|hints|design):/.test(name)
  for (const name of unkept.keys()) if (isAnswer(name)) unkept.delete(name)
  try {
    for (const key of Object.keys(localStorage))
      if (key.startsWith('halab:') && isAnswer(key.slice('halab:'.length)))
        localStorage.removeItem(key)
  } catch {
    // Storage is blocked, so nothing was stored.
  }
}

/** Reads a setting that consists of several words. */
export function readWords(name: Setting): readonly string[] {
  return readSetting(name)?.split(' ').filter(Boolean) ?? []
}

export function writeSetting(name: Setting, value: string) {
  try {
    localStorage.setItem(`halab:${name}`, value)
    unkept.delete(name)
  } catch {
    unkept.set(name, value)
  }
}

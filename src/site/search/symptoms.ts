/**
 * Finds a pasted error message in the runbook. A full-text search wants every word of the query, and a real message
 * has times, names and addresses that no page has. So this looks for runs of words that both have in common.
 */
export interface Symptom {
  readonly title: string
  readonly url: string
  readonly messages: readonly string[]
}

export interface FoundSymptom extends Symptom {
  /** The message that is most like the query. */
  readonly message: string
}

/** More than the longest line of etcd's log. The rest of a query is ignored. */
const QUERY_CHARS = 4000
/** Two words in a row are often a coincidence, unless they are all that was typed or all that the message says. */
const LEAST_RUN = 3
const MOST_FOUND = 3

/** Reads the entries of the runbook's source: each `###` heading, with the lines of the block that follows it. */
export const symptomsIn = (runbook: string): readonly Omit<Symptom, 'url'>[] =>
  [...runbook.matchAll(/^### (.+)\n+```text\n([^]*?)\n```/gm)].map(
    ([, title = '', lines = '']) => ({
      title,
      messages: lines.split('\n'),
    }),
  )

/** The best entries first. Words that many entries have, such as "the server", count for less. */
export function findSymptoms(query: string, all: readonly Symptom[]): readonly FoundSymptom[] {
  const asked = wordsOf(query.slice(0, QUERY_CHARS))
  const vocabularies = all.map(({ messages }) => new Set(messages.flatMap(wordsOf)))
  const rarity = (word: string): number =>
    Math.log(1 + all.length / (1 + vocabularies.filter((words) => words.has(word)).length))
  const scored = all.map((symptom) => {
    const matches = [...symptom.messages, symptom.title].map((message) => {
      const shared = sharedWords(asked, message.split('…').map(wordsOf))
      return { message, score: shared.reduce((sum, word) => sum + rarity(word), 0) }
    })
    return {
      ...symptom,
      ...matches.reduce((best, each) => (each.score > best.score ? each : best)),
    }
  })
  scored.sort((a, b) => b.score - a.score)
  const least = (scored[0]?.score ?? 0) / 3
  return scored.filter(({ score }) => score > least).slice(0, MOST_FOUND)
}

/** Addresses, times and ids differ from cluster to cluster, so only words and `x509`-like names are compared. */
const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    .replaceAll('_', ' ')
    .match(/\b(?:[a-z]+|x509|http2|layer\d|429|10\.96\.0\.10?)\b/g) ?? []

/** The words that are part of a long enough run which the query has too. `parts` are the fixed parts of a message. */
function sharedWords(
  asked: readonly string[],
  parts: readonly (readonly string[])[],
): readonly string[] {
  const longest = Math.max(...parts.map(({ length }) => length))
  const run = Math.min(LEAST_RUN, Math.max(2, asked.length), longest)
  const query = ` ${asked.join(' ')} `
  return parts.flatMap((words) => {
    const shared = new Set<number>()
    for (let at = 0; at + run <= words.length; at++)
      if (query.includes(` ${words.slice(at, at + run).join(' ')} `))
        for (let i = at; i < at + run; i++) shared.add(i)
    return words.filter((_, i) => shared.has(i))
  })
}

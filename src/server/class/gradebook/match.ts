/** Finds in the roster to whom results belong. If it cannot be sure, it leaves the results out. */
import type { RosterPerson } from '../../../wire/class-api.ts'
import type { LeftOut } from '../../../wire/gradebook.ts'
import { identifiersOf, keyOf, nameKey } from '../roster/identity.ts'
import type { Entry, Row } from './sheet.ts'

export interface Matched {
  /** One for each person, with the results of all their entries. */
  readonly rows: readonly Row[]
  readonly leftOut: readonly LeftOut[]
  /** Names of the people who were found by nothing but their name. */
  readonly byName: readonly string[]
}

/** `everybody` also has the entries without results: their lines of the roster are taken. */
export function matchEntries(
  everybody: readonly Entry[],
  roster: readonly RosterPerson[] | null,
): Matched {
  const entries = everybody.filter(({ results }) => results.length > 0)
  if (roster === null) return { rows: entries.map(unlisted), leftOut: [], byName: [] }
  const seated = new Set(everybody.map(({ listed }) => listed))
  const free = roster.filter((person) => !seated.has(person))
  const withIdentifier = indexOf(free, identifiersOf)
  const withName = indexOf(free, ({ name }) => [nameKey(name), ...joinedNames(name)])

  const found = entries.map((entry) => {
    if (entry.listed) return { entry, people: [entry.listed], isByName: false }
    const people = withIdentifier(keyOf(entry.identifier ?? ''))
    if (people.length > 0) return { entry, people, isByName: false }
    return { entry, people: withName(nameKey(entry.name)), isByName: true }
  })
  const rows: Row[] = []
  const leftOut: LeftOut[] = []
  const byName: string[] = []
  const claims = Map.groupBy(found, ({ people }) => (people.length === 1 ? people[0] : undefined))
  for (const [person, its] of claims) {
    // Two entries with the same name may be two people, of whom only one is in the roster.
    const sure = its.filter(({ isByName }) => person && (!isByName || its.length === 1))
    for (const { entry, people } of its.filter((each) => !sure.includes(each)))
      leftOut.push({ name: entry.name, ...reasonFor(people.length) })
    const [first] = sure
    if (!person || !first) continue
    const results = sure.flatMap(({ entry }) => entry.results)
    rows.push({ person, canvasId: first.entry.canvasId, results })
    if (first.isByName) byName.push(person.name)
  }
  return { rows, leftOut, byName }
}

function reasonFor(found: number): Omit<LeftOut, 'name'> {
  if (found === 0) return { code: 'not-in-roster', why: 'This person is not in the roster.' }
  const why =
    found === 1
      ? 'Other results belong to the same person in the roster.'
      : `${found} people in the roster could be meant.`
  return { code: 'ambiguous', why }
}

const unlisted = ({ name, canvasId, results }: Entry): Row => ({
  person: { name, email: null, number: null, login: null },
  ...{ canvasId, results },
})

/** Canvas names a downloaded submission `müllerjörg_…`: the last name, then the first name, without blanks. */
function joinedNames(name: string): readonly string[] {
  const words = name.split(/\s+/u).map((word) => word.split(/\P{L}/u).map(nameKey).join(''))
  return words.map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(''))
}

/** Returns a function that finds the people who have a key. */
function indexOf(
  people: readonly RosterPerson[],
  keysOf: (person: RosterPerson) => readonly string[],
): (key: string) => readonly RosterPerson[] {
  const pairs = people.flatMap((person) =>
    [...new Set(keysOf(person))].map((key) => ({ key, person })),
  )
  const index = Map.groupBy(pairs, ({ key }) => key)
  index.delete('')
  return (key) => index.get(key)?.map(({ person }) => person) ?? []
}

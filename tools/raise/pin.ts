/**
 * `npm run tool -- tools/raise/pin.ts [PROJECT…]`: downloads every published file for both architectures,
 * compares it with the publisher's checksum, and writes the pins into versions.json, with the digests of the project's images.
 * A project with a problem keeps its
 * pins. Standard output is a list in Markdown, for a pull request.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { errorBody } from '../../src/lib/errors.ts'
import { digestsOf } from './digests.ts'
import { PUBLISHED, pinsOf } from './pins.ts'
import { TABLE_FILE, withDigests, withPins } from './table.ts'

async function main(names: readonly string[]): Promise<number> {
  const known = PUBLISHED.map(({ name }) => name)
  if (names.some((name) => !known.includes(name))) {
    console.error('usage: npm run tool -- tools/raise/pin.ts [PROJECT…]')
    console.error(`Projects: ${known.join(' ')}`)
    return 2
  }
  let status = 0
  for (const project of PUBLISHED.filter(
    ({ name }) => names.length === 0 || names.includes(name),
  )) {
    try {
      const say = (line: string) => console.log(`- ${line}`)
      let table = withPins(
        readFileSync(TABLE_FILE, 'utf8'),
        project.name,
        await pinsOf(project, say),
      )
      if (project.images) table = withDigests(table, project.name, await digestsOf(project, say))
      writeFileSync(TABLE_FILE, table)
    } catch (error) {
      const { code, message, hint = '' } = errorBody(error)
      // The usual hint after a wrong checksum is for learners.
      const advice = code === 'checksum-mismatch' ? '' : hint
      console.log(`- **${project.name} is not pinned again:** ${message}. ${advice}`.trim())
      status = 1
    }
  }
  return status
}

process.exitCode = await main(process.argv.slice(2))

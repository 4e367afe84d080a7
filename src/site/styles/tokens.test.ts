import { readFileSync, readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { VISIONS, contrast, distance, hueAngle } from '../testing/colours.ts'

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8')
const [light = '', dark = ''] = read('tokens.css').split("[data-theme='dark']")

const NODES = ['c1', 'c2', 'c3']
const MEMBERS = [...NODES, 'c4', 'c5']
const STATES = ['ok', 'warn', 'bad']

describe.each(Object.entries({ light, dark }))('the %s theme', (_, css) => {
  const colour = (name: string) => new RegExp(`--${name}: (#\\w+)`).exec(css)?.[1] ?? 'missing'

  test.each(MEMBERS)('no shade of %s has the hue of a state', (member) => {
    for (const state of STATES)
      for (const shade of ['', 's', 't'])
        expect(hueAngle(colour(member + shade), colour(state)), state + shade).toBeGreaterThan(50)
  })

  test.each(Object.entries(VISIONS))(
    'with %s vision, three nodes differ from each other and from the states',
    (_, vision) => {
      for (const node of NODES)
        for (const other of [...NODES, ...STATES].filter((each) => each !== node))
          expect(distance(colour(node), colour(other), vision), node + other).toBeGreaterThan(0.1)
    },
  )

  test.each([...MEMBERS, ...STATES])('lines and text in %s have enough contrast', (name) => {
    for (const ground of ['bg', 'panel'])
      expect(contrast(colour(name), colour(ground)), ground).toBeGreaterThanOrEqual(3)
    for (const ground of ['bg', 'panel', `${name}s`])
      expect(contrast(colour(`${name}t`), colour(ground)), ground).toBeGreaterThanOrEqual(4.5)
  })

  test.each(MEMBERS)('the address and the faults of %s can be read on its card', (member) => {
    for (const text of ['mute', 'badt'])
      expect(contrast(colour(text), colour(`${member}s`)), text).toBeGreaterThanOrEqual(4.5)
  })

  test('the favicon has the colours of the nodes', () => {
    for (const node of NODES)
      expect(read('../public/favicon.svg')).toContain(`.${node}{fill:${colour(node)}}`)
  })
})

test('no style uses the colour of a node for a state', () => {
  const uses = readdirSync(import.meta.dirname)
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) => read(file).split('\n'))
    .filter((line) => /var\(--c[1-4]/.test(line))
  // What remains are the cards of the nodes, and the stripe of a finished lab.
  expect(uses.filter((line) => !/--tone[\w-]*: var\(--c|linear-gradient/.test(line))).toEqual([])
})

import { beforeEach, expect, test } from 'vitest'
import type { OnProgress } from '../toolchain/index.ts'
import type { ProgramSet } from '../wire/addons.ts'
import { createPrograms } from './programs.ts'

let there: Set<ProgramSet>
let asked: (readonly ProgramSet[])[]
let tell: OnProgress | undefined
let getting: PromiseWithResolvers<never[]>

const missing = async () => (['helm', 'knative'] as const).filter((set) => !there.has(set))
const programs = () =>
  createPrograms(missing, (sets, options = {}) => {
    asked.push(sets)
    tell = options.onProgress
    getting = Promise.withResolvers<never[]>()
    return getting.promise.then((none) => (sets.forEach((set) => there.add(set)), none))
  })

beforeEach(() => {
  there = new Set()
  asked = []
})

test('a program that is already installed is not fetched', async () => {
  there.add('helm')
  await programs().demand(['helm'])
  await programs().demand([])
  expect(asked).toEqual([])
})

test('an early request reports the progress, and the program is fetched only once', async () => {
  const available = programs()
  const first = available.demand(['helm'])
  await expect.poll(() => asked).toEqual([['helm']])
  tell?.({ step: 'building helm', state: 'going', text: 'compiling', elapsedMs: 0 })
  await expect(first).rejects.toMatchObject({
    code: 'programs-coming',
    message: expect.stringContaining('building helm compiling') as string,
  })
  const second = available.demand(['helm'])
  getting.resolve([])
  await second
  await available.demand(['helm'])
  expect(asked).toHaveLength(1)
})

test('programs for another lab are fetched afterwards', async () => {
  const available = programs()
  const helm = available.demand(['helm'])
  await expect.poll(() => asked).toHaveLength(1)
  const knative = available.demand(['knative'])
  getting.resolve([])
  await helm
  await expect.poll(() => asked).toEqual([['helm'], ['knative']])
  getting.resolve([])
  await knative
})

test('if fetching fails after a request was told to wait, the next request reports it once', async () => {
  const available = programs()
  await expect(available.demand(['helm'])).rejects.toMatchObject({ code: 'programs-coming' })
  getting.reject(new Error('no Go'))
  await expect(available.demand(['helm'])).rejects.toThrow('no Go')
  const next = available.demand(['helm'])
  await expect.poll(() => asked).toHaveLength(2)
  getting.resolve([])
  await next
})

test('a failed fetch reports its reason, and the next request tries again', async () => {
  const available = programs()
  const first = available.demand(['helm'])
  await expect.poll(() => asked).toHaveLength(1)
  getting.reject(new Error('no network'))
  await expect(first).rejects.toThrow('no network')
  const second = available.demand(['helm'])
  await expect.poll(() => asked).toHaveLength(2)
  getting.resolve([])
  await second
})

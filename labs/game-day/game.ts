/**
 * The director of the lab: plays one game after another, each on request. It reports to the grader with notes: `game`
 * at the start, `fault` for each fault, `end`, and then `read` for each etcd member.
 */
import {
  type Director,
  type History,
  type StartReply,
  faultSpans,
  listed,
} from '../../src/grading/index.ts'
import { placeOrders } from '../shared/orders.ts'
import { playFault } from './faults.ts'
import { FULL_MINUTES, MAX_MINUTES, MIN_MINUTES } from './limits.ts'
import { readOrders } from './orders.ts'
import { CONTROL_PLANES, type Settings, budgetsOf, settingsOf, shortGameWords } from './rules.ts'
import { scheduleOf } from './schedule.ts'

export async function playGames(director: Director): Promise<void> {
  for (let game = 1; ; game += 1) {
    const settings = settingsOf(await director.untilStart((words) => reply(director, words)))
    if (settings) await play(director, game, settings)
  }
}

function reply({ history }: Director, words: readonly string[]): StartReply {
  const settings = settingsOf(words)
  if (!settings) {
    return {
      refuse: `The correct form is \`lab start [MINUTES] [instructor]\`, with ${MIN_MINUTES} to ${MAX_MINUTES} minutes. The default is ${FULL_MINUTES}.`,
    }
  }
  const broken = brokenParts(history)
  if (broken.length > 0) {
    return {
      refuse: `A game begins with a healthy cluster, but ${listed(broken)}. Repair that or wait a moment, then start again.`,
    }
  }
  const { minutes, faults } = settings
  const { writes, app } = budgetsOf(minutes)
  const from = faults === 'instructor' ? ' Your instructor injects the faults.' : ''
  return {
    accept: `The game has begun, and lasts ${minutes} minutes.${from} Writes may fail for ${writes / 1000} s in total, and the application for ${app / 1000} s.${shortGameWords(minutes)}`,
  }
}

/** What does not work at the moment, each as a part of a sentence. */
function brokenParts(history: History): string[] {
  const lasting = (fault: 'power-off' | 'freeze' | 'unplug', words: string): string[] =>
    faultSpans(history, fault)
      .filter(({ to, seen }) => to === Infinity && !seen)
      .map(({ node, component }) => `${component ? `${component} on ` : ''}${node} ${words}`)
  const votes = (member: string): boolean => {
    const last = history.etcd(member, 'boot').at(-1)
    return last !== undefined && last.ok && !last.learner
  }
  return [
    ...lasting('power-off', 'is off'),
    ...lasting('freeze', 'is frozen'),
    ...lasting('unplug', 'is disconnected'),
    ...CONTROL_PLANES.filter((each) => !votes(each)).map((each) => `etcd on ${each} does not vote`),
    ...(history.api('lb', 'write', 'boot').at(-1)?.ok ? [] : ['writes to the API fail']),
    ...(history.app('web', 'boot').at(-1)?.ok ? [] : ['http://lb/ does not answer']),
  ]
}

async function play(director: Director, game: number, settings: Settings): Promise<void> {
  const { minutes, faults } = settings
  const began = director.elapsed()
  const played = (): number => director.elapsed() - began
  let isOver = false
  director.note('game', `Game ${game} begins`, { minutes, faults })

  async function users(): Promise<void> {
    const orders = await placeOrders(director, () => played() >= minutes * 60_000)
    isOver = true
    const { acknowledged, hasLoss } = orders
    const text = hasLoss ? 'The game ends early, because orders are lost' : 'The game is over'
    director.note('end', text, { acknowledged: acknowledged.length, early: hasLoss })
    await readOrders(director, orders)
  }
  async function failures(): Promise<void> {
    const rounds = faults === 'seed' ? scheduleOf(director.seed, game, minutes) : []
    for (const [i, { kind, atMs }] of rounds.entries()) {
      await director.until('the next fault', async () => isOver || played() >= atMs)
      if (!isOver) await playFault(director, kind, `game ${game} round ${i}`)
    }
  }
  await Promise.all([users(), failures()])
}

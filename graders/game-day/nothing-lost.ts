/** Checks that every etcd member has every order that the API acknowledged during the game. */
import { CONTROL_PLANES } from '../../labs/game-day/rules.ts'
import {
  type GraderContext,
  type Verdict,
  agreed,
  counted,
  fail,
  listed,
  unobservable,
} from '../../src/grading/index.ts'
import { lastGame, notStarted, playing, won } from './last-game.ts'

export function nothingLost(context: GraderContext): Verdict {
  const game = lastGame(context)
  if (!game) return notStarted(context)
  if (!game.end) return playing(context, game, 'The orders are read when it is over.')
  const acknowledged = Number(game.end.values['acknowledged'])
  const reads = game.notes('read')
  const lacking = reads.filter(({ values }) => values['missing'] !== 0)
  if (lacking.length > 0) {
    return fail(
      'writes-lost',
      `Acknowledged writes are lost: ${listed(lacking.map(({ text }) => text))}. Play again, and repair etcd without going back to older data.`,
      lacking.flatMap(({ evidence }) => evidence),
    )
  }
  const silent = CONTROL_PLANES.filter((node) =>
    reads.every(({ values }) => values['member'] !== node),
  )
  if (silent.length > 0) {
    return (
      unobservable(context, ['faults']) ??
      fail(
        'member-silent',
        `The game is over, but etcd on ${listed(silent)} has not answered yet. If ${agreed(silent.length, 'this member is', 'these members are')} broken, repair ${agreed(silent.length, 'it', 'them')}, so that the orders can be read.`,
        game.end.evidence,
      )
    )
  }
  if (acknowledged === 0) {
    return fail(
      'nothing-written',
      'The API acknowledged no order, so none could be lost. Make sure that ConfigMaps can be created in the namespace orders, and play again.',
      game.end.evidence,
    )
  }
  return won(
    context,
    game,
    `The API acknowledged ${counted(acknowledged, 'order')}, and each of the three etcd members has all of them.`,
    reads.flatMap(({ evidence }) => evidence),
  )
}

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
  if (!game.end) return playing(context, game, 'The lab checks the orders when it ends.')
  const acknowledged = Number(game.end.values['acknowledged'])
  const reads = game.notes('read')
  const lacking = reads.filter(({ values }) => values['missing'] !== 0)
  if (lacking.length > 0) {
    return fail(
      'writes-lost',
      `Acknowledged writes were lost: ${listed(lacking.map(({ text }) => text))}. Play again, and recover etcd without restoring older data.`,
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
        `The game is over, but etcd on ${listed(silent)} has not responded yet. If ${agreed(silent.length, 'this member is', 'these members are')} broken, fix ${agreed(silent.length, 'it', 'them')} so that the lab can read the orders.`,
        game.end.evidence,
      )
    )
  }
  if (acknowledged === 0) {
    return fail(
      'nothing-written',
      'The API acknowledged no orders, so there is nothing to check. Make sure that ConfigMaps can be created in the orders namespace, and play again.',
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

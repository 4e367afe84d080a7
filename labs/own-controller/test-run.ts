/** Tests the learner's program: with all faults, or with those that `lab start` names. */
import { type TestSpec, counted, listed } from '../../src/grading/index.ts'
import { PROGRAM, deploy } from './deploy.ts'
import { PROGRAM_MAX_MIB } from './limits.ts'
import { type Findings, ROUNDS, type Round, isClean, playRound } from './round.ts'

/** Topic of the note that has a round and its `Findings`. */
export const ROUND_ENDED = 'round'

const roundsOf = (words: readonly string[]): readonly Round[] =>
  ROUNDS.filter((round) => words.length === 0 || words.includes(round))

export const test: TestSpec = {
  brief: (words) =>
    `The lab now runs ~/controller in two Pods, and tests it with ${listed(roundsOf(words))}. A round takes about 15 s.`,
  skipsQuietTime: true,
  async obstacle(director, words) {
    if (words.some((word) => !ROUNDS.some((round) => round === word)))
      return `the rounds are ${listed(ROUNDS)}. Name one of them, or none for all`
    const check = `test -f "$0" -a -x "$0" && test "$(stat -Lc %s "$0")" -le ${PROGRAM_MAX_MIB * 2 ** 20}`
    return director.exec('workstation', ['sh', '-c', check, PROGRAM]).then(
      () => undefined,
      () =>
        `~/controller must be an executable file of at most ${PROGRAM_MAX_MIB} MiB. Try chmod +x ~/controller, or cp ~/starter.sh ~/controller`,
    )
  },
  async run(lab) {
    const rounds = roundsOf(lab.words)
    lab.strike(`The test runs your program with ${listed(rounds)}`, { rounds: rounds.join(' ') })
    await deploy(lab)
    for (const round of rounds) {
      const findings = await playRound(lab, round)
      lab.note(ROUND_ENDED, `Round ${round}: ${summaryOf(findings)}`, { round, ...findings })
      if (!isClean(findings)) break
    }
  },
}

function summaryOf({ reached, twice, lost }: Findings): string {
  if (reached === 'no-work' && twice === 0) return 'the program did not book orders steadily'
  if (reached === 'no-lease') return 'the writer did not hold the Lease'
  return `${counted(twice, 'order')} booked twice, ${lost} lost`
}

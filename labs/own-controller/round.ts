/** One round of a test: waits for steady work, does one thing to the leader, and reads from the ledger what followed. */
import { type Director, componentUp } from '../../src/grading/index.ts'
import { type Audit, askLedger, lastWritersNode, readAudit } from '../shared/ledger/index.ts'
import { LEASE, LEDGER_NODE, WORKERS, podOn } from './deploy.ts'
import { AUDIT_EVERY_MS, OVERLAP_MS, SETTLE_MS, SETTLE_ORDERS, TAKEOVER_MS } from './limits.ts'

export const ROUNDS = ['kill', 'cut', 'freeze'] as const
export type Round = (typeof ROUNDS)[number]

/** What a round has seen. The counts are those of the whole test, which ends with the first round that fails. */
export type Findings = Pick<Audit, 'twice' | 'lost' | 'refused'> & {
  /** How far the round got: no steady work, a writer without the Lease, no new leader after the fault, or to its end. */
  readonly reached: 'no-work' | 'no-lease' | 'no-takeover' | 'end'
  readonly takeoverMs: number
}

const isHarmed = ({ twice, lost }: Pick<Audit, 'twice' | 'lost'>): boolean => twice + lost > 0
export const isClean = (findings: Findings): boolean =>
  findings.reached === 'end' && !isHarmed(findings)

interface Fault {
  /** Happens before the fault. */
  readonly prepare?: (director: Director) => Promise<unknown>
  readonly begin: (director: Director, node: string) => Promise<void>
  /** Happens when a new leader works, or none has come. */
  readonly end?: (director: Director, node: string) => Promise<void>
}

const processOn = (node: string) => `pod/${LEASE.namespace}/${podOn(node)}/controller`

const FAULTS: Readonly<Record<Round, Fault>> = {
  kill: {
    begin: (director, node) =>
      director.fault({ fault: 'kill', target: `${node}/${processOn(node)}` }),
  },
  cut: {
    begin: (director, target) => director.fault({ fault: 'unplug', target, from: ['lb-1'] }),
    async end(director, target) {
      await director.sleep(OVERLAP_MS)
      await director.fault({ fault: 'plug', target })
    },
  },
  // A freeze at a random moment would rarely fall between a program's last check and its write. So the ledger holds a
  // write back, which has passed every check, and delivers it just before the first write of the new leader.
  freeze: {
    prepare: (director) => askLedger(director, LEDGER_NODE, '/test/delay'),
    begin: (director, node) =>
      director.fault({ fault: 'freeze', target: `${node}/${processOn(node)}` }),
    async end(director, node) {
      await director.fault({ fault: 'thaw', target: `${node}/${processOn(node)}` })
      await askLedger(director, LEDGER_NODE, '/test/deliver')
      await director.sleep(OVERLAP_MS / 2)
    },
  },
}

export async function playRound(director: Director, round: Round): Promise<Findings> {
  const { history } = director
  const found = (reached: Findings['reached'], { twice, lost, refused }: Audit, takeoverMs = 0) => {
    return { reached, twice, lost, refused, takeoverMs }
  }
  const { booked } = await readAudit(director, LEDGER_NODE)
  const works = (audit: Audit) =>
    audit.booked >= booked + SETTLE_ORDERS && audit.waiting <= 1 && bothRun(director)
  const leads = ({ lastWriter }: Audit) =>
    history.leases(LEASE.name, LEASE).at(-1)?.identity === lastWriter
  const before = await watch(director, SETTLE_MS, (audit) => works(audit) && leads(audit))
  const node = lastWritersNode(history, before)
  if (!node || isHarmed(before) || !works(before)) return found('no-work', before)
  if (!leads(before)) return found('no-lease', before)

  const { prepare, begin, end } = FAULTS[round]
  const isNew = ({ lastWriter }: Audit) => lastWriter !== before.lastWriter
  await prepare?.(director)
  await begin(director, node)
  const began = director.elapsed()
  const after = await watch(director, TAKEOVER_MS, isNew)
  const takeoverMs = Math.round(director.elapsed() - began)
  await end?.(director, node)
  const reached = isNew(after) || after.twice > 0 ? 'end' : 'no-takeover'
  return found(reached, await readAudit(director, LEDGER_NODE), takeoverMs)
}

/** Reads the ledger until `isDone`, until work was done twice or lost, or for `limitMs`. Returns the last reading. */
async function watch(
  director: Director,
  limitMs: number,
  isDone: (audit: Audit) => boolean,
): Promise<Audit> {
  const endsAt = director.elapsed() + limitMs
  for (;;) {
    await director.sleep(AUDIT_EVERY_MS)
    const audit = await readAudit(director, LEDGER_NODE)
    if (isDone(audit) || isHarmed(audit) || director.elapsed() > endsAt) return audit
  }
}

function bothRun({ history }: Director): boolean {
  return WORKERS.every(
    (node) => componentUp(history, node, processOn(node)).holding.at(-1)?.to === Infinity,
  )
}

import { createInterface } from 'node:readline/promises'
import { HalabError, isHalabError } from '../../../lib/errors.ts'
import { openSeat, readAddress, type OpenSeat, type SeatNews } from '../../../server/join/index.ts'
import { stateDir } from '../../../lib/paths.ts'
import { ensureSystemPackages, progressPrinter } from '../../../install/toolchain/index.ts'
import type { ForCourse } from '../../parsing/course-option.ts'
import { type Io, note, paint } from '../../output/io.ts'
import { labsHere } from './labs-here.ts'
import { oneLine } from '../class/words.ts'
import { serve } from './serve.ts'

export interface JoinOptions extends ForCourse {
  readonly address: string
  readonly code?: string | undefined
  readonly name?: string
  readonly identifier?: string
  readonly port?: number
  readonly pool?: number
}

/** Takes part in a class with labs on this machine: joins it, and serves the course until `signal` aborts. */
export async function join(options: JoinOptions, io: Io, signal: AbortSignal): Promise<number> {
  const address = readAddress(options.address, options.code)
  const { origin, code } = address
  // Without these packages, no lab can run here. `labsHere` reports it.
  if (process.platform === 'linux')
    await ensureSystemPackages(['lab', 'learner'], {
      signal,
      onProgress: progressPrinter(io.stderr),
    }).catch((error: unknown) => {
      if (!isHalabError(error) || error.code !== 'missing-packages') throw error
    })
  const some = await labsHere(`${origin}/join/${code ? `#${code}` : ''}`)
  const open = await openSeat({
    address,
    stateDir: stateDir(),
    name: options.name,
    identifier: options.identifier,
    ask: (what) => ask(what, io, signal),
    onNews: (news) => note(io, NEWS[news]),
    warn: (message) => note(io, oneLine(message)),
  })
  signal.throwIfAborted()
  greet(open, io)
  if (some) note(io, some)
  const { port, pool, course } = options
  return serve(
    {
      ...(port !== undefined && { port }),
      ...(pool !== undefined && { pool }),
      ...(course !== undefined && { course }),
      ownSeat: open.seat,
    },
    io,
    signal,
  )
}

function greet({ seat: { person, state }, joined }: OpenSeat, io: Io): void {
  const known = state?.title ?? joined?.title
  const title = known ? ` of “${oneLine(known)}”` : ''
  const name = paint(io.stderr, 'bold', oneLine(person?.name ?? ''))
  note(io, `You are ${name}, seat ${person?.seat}${title}.`)
  if (state?.closedAt) note(io, NEWS.ended)
  if (joined?.returnCode)
    note(io, `Your return code opens the same seat on another machine: ${joined.returnCode}`)
}

const NEWS: Readonly<Record<SeatNews, string>> = {
  lost: 'The class cannot be reached. Your course continues, and everything is sent later.',
  back: 'The class answers again.',
  ended: 'The class has ended. Your course and its labs continue on this machine.',
  gone: 'The class does not know this seat any more. Your course continues on this machine.',
}

const QUESTIONS = {
  name: ['Your name, as others will see it: ', '--name NAME'],
  identifier: [
    'Your e-mail address, number or login, as your school or company writes it: ',
    '--identifier WORD',
  ],
} as const

async function ask(what: keyof typeof QUESTIONS, io: Io, signal: AbortSignal): Promise<string> {
  const [question, option] = QUESTIONS[what]
  if (!io.stdin.isTTY || io.json)
    throw new HalabError('usage', `The class asks for your ${what}`, { hint: `Add ${option}.` })
  using lines = createInterface({ input: io.stdin, output: io.stderr })
  return await lines.question(question, { signal })
}

/** The colours of figures. They are the map's: a member keeps its colour, and green, amber and red mean a state. */
export type Tone =
  'plain' | 'idle' | 'ok' | 'warn' | 'bad' | 'lead' | 'c1' | 'c2' | 'c3' | 'c4' | 'c5'

interface Paint {
  readonly line: string
  readonly fill: string
  readonly text: string
  /** Dashes, so that what is broken or absent also differs on a black and white printout. */
  readonly dashes?: string
}

const family = (token: string): Paint => ({
  line: `var(--${token})`,
  fill: `var(--${token}s)`,
  text: `var(--${token}t)`,
})

export const PAINT: Readonly<Record<Tone, Paint>> = {
  plain: { line: 'var(--line-strong)', fill: 'var(--panel)', text: 'var(--ink)' },
  idle: { line: 'var(--line-strong)', fill: 'var(--soft)', text: 'var(--mute)', dashes: '3 3' },
  ok: family('ok'),
  warn: family('warn'),
  bad: { ...family('bad'), dashes: '5 4' },
  lead: family('acc'),
  c1: family('c1'),
  c2: family('c2'),
  c3: family('c3'),
  c4: family('c4'),
  c5: family('c5'),
}

/** The colour that the map gives the machine which this name mentions. */
export function toneOfMachine(name: string): Tone {
  const n = /\b(?:cp|etcd)-([1-4])\b/.exec(name)?.[1]
  return n === undefined ? 'c5' : (`c${n}` as Tone)
}

/** Writes the few ASN.1 types of which certificates consist, in DER: https://www.itu.int/rec/T-REC-X.690 */

/** A value with its tag and its length. */
export function tagged(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts)
  const digits = digitsOf(content.length, 0x100)
  const length = content.length < 0x80 ? digits : [0x80 | digits.length, ...digits]
  return Buffer.concat([Buffer.from([tag, ...length]), content])
}

export const TRUE = tagged(0x01, Buffer.of(0xff))
export const NULL = tagged(0x05)

/** `bytes` must not begin with a needless zero, and the number is negative if their first bit is set. */
export const integer = (bytes: Iterable<number>): Buffer => tagged(0x02, Buffer.from([...bytes]))
export const bitString = (bytes: Uint8Array, unusedBits = 0): Buffer =>
  tagged(0x03, Buffer.of(unusedBits), bytes)
export const octetString = (bytes: Uint8Array): Buffer => tagged(0x04, bytes)
export const sequence = (...parts: readonly Uint8Array[]): Buffer => tagged(0x30, ...parts)
export const setOf = (only: Uint8Array): Buffer => tagged(0x31, only)

/** A field that has a number instead of a type, and contains other values. */
export const field = (number: number, ...parts: readonly Uint8Array[]): Buffer =>
  tagged(0xa0 | number, ...parts)
/** A field that has a number instead of a type, and contains only bytes. */
export const bytesField = (number: number, bytes: Uint8Array): Buffer =>
  tagged(0x80 | number, bytes)

/** An object identifier, such as `2.5.4.3`. */
export function identifier(dotted: string): Buffer {
  const [first = 0, second = 0, ...rest] = dotted.split('.').map(Number)
  const bytes = [40 * first + second, ...rest].flatMap((number) =>
    digitsOf(number, 0x80).map((digit, at, all) => (at < all.length - 1 ? 0x80 | digit : digit)),
  )
  return tagged(0x06, Buffer.from(bytes))
}

/** A PrintableString if the characters allow that, and otherwise a UTF8String, as Go writes it. */
export const text = (value: string): Buffer =>
  tagged(/^[A-Za-z\d '()+,./:=?-]*$/.test(value) ? 0x13 : 0x0c, Buffer.from(value))

/** Certificates have two digits for a year until 2049, and four from then on. */
export function time(date: Date): Buffer {
  const full = date.toISOString().replace(/\.\d+|[-:T]/g, '')
  return date.getUTCFullYear() < 2050
    ? tagged(0x17, Buffer.from(full.slice(2)))
    : tagged(0x18, Buffer.from(full))
}

/** The most significant digit comes first. */
function digitsOf(number: number, base: number): number[] {
  return number < base ? [number] : [...digitsOf(Math.floor(number / base), base), number % base]
}

/** Measures colours that are written as `#rgb` or `#rrggbb`. */
type Triple = readonly [number, number, number]
type Matrix = readonly [Triple, Triple, Triple]

/** What a reader sees of linear RGB. The matrices are those of Machado, Oliveira and Fernandes (2009). */
// prettier-ignore
export const VISIONS = {
  usual: [[1, 0, 0], [0, 1, 0], [0, 0, 1]],
  protanopia: [[0.152, 1.053, -0.205], [0.115, 0.786, 0.099], [-0.004, -0.048, 1.052]],
  deuteranopia: [[0.367, 0.861, -0.228], [0.28, 0.673, 0.047], [-0.012, 0.043, 0.969]],
  tritanopia: [[1.256, -0.077, -0.179], [-0.078, 0.931, 0.148], [0.005, 0.691, 0.304]],
} as const satisfies Record<string, Matrix>

/** The two steps from linear RGB to Oklab: https://bottosson.github.io/posts/oklab/ */
// prettier-ignore
const [TO_CONES, TO_OKLAB]: readonly [Matrix, Matrix] = [
  [[0.4122, 0.5363, 0.0514], [0.2119, 0.6807, 0.1074], [0.0883, 0.2817, 0.63]],
  [[0.2105, 0.7936, -0.0041], [1.978, -2.4286, 0.4506], [0.0259, 0.7828, -0.8087]],
]

const dot = (row: Triple, values: readonly number[]): number =>
  row.reduce((sum, factor, at) => sum + factor * (values[at] ?? NaN), 0)
const times = (matrix: Matrix, values: readonly number[]): number[] =>
  matrix.map((row) => dot(row, values))

function linear(colour: string): number[] {
  const digits = colour.length === 4 ? colour.replaceAll(/\w/g, '$&$&') : colour
  return (digits.match(/\w\w/g) ?? [])
    .map((pair) => parseInt(pair, 16) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4))
}

function oklab(colour: string, vision: Matrix): number[] {
  const seen = times(vision, linear(colour)).map((value) => Math.min(1, Math.max(0, value)))
  return times(TO_OKLAB, times(TO_CONES, seen).map(Math.cbrt))
}

/** The distance in Oklab: 1 between black and white, and about 0.02 between colours that can just be told apart. */
export function distance(one: string, other: string, vision: Matrix): number {
  const to = oklab(other, vision)
  return Math.hypot(...oklab(one, vision).map((value, at) => value - (to[at] ?? NaN)))
}

/** The angle between two hues, from 0 to 180 degrees. */
export function hueAngle(one: string, other: string): number {
  const hue = (colour: string) => {
    const [, a = NaN, b = NaN] = oklab(colour, VISIONS.usual)
    return Math.atan2(b, a)
  }
  return (Math.acos(Math.cos(hue(one) - hue(other))) * 180) / Math.PI
}

/** The contrast ratio of WCAG 2, from 1 to 21. */
export function contrast(one: string, other: string): number {
  const both = [one, other].map((colour) => dot([0.2126, 0.7152, 0.0722], linear(colour)) + 0.05)
  return Math.max(...both) / Math.min(...both)
}

/** The figures in `content/figures`, by the name of their file. Only the build reads this. */
import type { Figure } from './shape.ts'

const files = import.meta.glob<Figure>('../../../content/figures/*.ts', {
  eager: true,
  import: 'figure',
})

export const figures: ReadonlyMap<string, Figure> = new Map(
  Object.entries(files).map(([path, figure]) => [path.replace(/^.*\/|\.ts$/g, ''), figure]),
)

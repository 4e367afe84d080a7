/** The links of halab's own lessons. `astro.config.mjs` computes them, because the site cannot load labs. */
import type { LessonLink } from './lesson-link.ts'

declare const HALAB_PLAYGROUND_LINKS: Readonly<Record<string, LessonLink>>

export const linkOfLab = (lab: string): LessonLink | undefined => HALAB_PLAYGROUND_LINKS[lab]

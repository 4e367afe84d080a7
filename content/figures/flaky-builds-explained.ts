import { type Figure, chain } from '../../src/site/figures/index.ts'

export const figure: Figure = chain({
  title: 'How a rolling restart overloaded one API server',
  asides: 'What breaks the chain',
  links: [
    {
      name: 'Trigger',
      note: 'A rolling restart closes each API server’s connections in turn',
      tone: 'warn',
    },
    {
      name: 'Root cause',
      note: 'Round robin ignores existing load, and clients keep their connections',
      tone: 'bad',
      aside: '`balance leastconn`',
    },
    {
      note: 'The first server has 5/8 of the clients, and the last has none',
      aside: 'Size each server for 3/4 of the load',
    },
    {
      name: 'Symptom',
      note: 'The first server runs out of seats and returns 429, so builds fail',
      tone: 'warn',
    },
    { note: 'A 429 does not close the connection, so no client moves', aside: '`--goaway-chance`' },
  ],
  loop: { from: 5, to: 3 },
})

import { expect, test } from 'vitest'
import { mostAhead } from './ahead.ts'

test.each([
  { jobs: 2, cores: 2, gigabytes: 20, hasPriorities: true, most: 2 },
  { jobs: 2, cores: 2, gigabytes: 8, hasPriorities: true, most: 1 },
  { jobs: 2, cores: 2, gigabytes: 7, hasPriorities: true, most: 0 },
  { jobs: 4, cores: 2, gigabytes: 4, hasPriorities: true, most: 0 },
  { jobs: 1, cores: 2, gigabytes: 20, hasPriorities: false, most: 0 },
  { jobs: 2, cores: 4, gigabytes: 20, hasPriorities: false, most: 1 },
  { jobs: 1, cores: 16, gigabytes: 20, hasPriorities: false, most: 1 },
])(
  '$most labs boot ahead of $jobs on $cores cores and $gigabytes GB, with priorities: $hasPriorities',
  ({ jobs, gigabytes, most, ...machine }) => {
    expect(mostAhead(jobs, { ...machine, freeBytes: gigabytes * 1e9 })).toBe(most)
  },
)

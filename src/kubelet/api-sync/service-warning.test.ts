import { expect, test } from 'vitest'
import type { KubeEvent } from '../../kube/index.ts'
import { type Addon, withNeeded } from '../../wire/addons.ts'
import { warnOfService } from './service-warning.ts'

test.each<[Addon[], string, string[]]>([
  [[], 'web', ['NoKubeProxy']],
  [['kube-proxy'], 'web', ['NoClusterDNS']],
  [['dns'], 'web', []],
  [[], 'kubernetes', []],
])('with the addons %j, the Service %s gets the Events %j', async (addons, name, expected) => {
  const reasons: unknown[] = []
  async function create<T>(_path: string, event: T): Promise<T> {
    reasons.push((event as KubeEvent).reason)
    return event
  }
  await warnOfService({ create }, withNeeded(addons), { metadata: { name, uid: 'uid' } })
  expect(reasons).toEqual(expected)
})

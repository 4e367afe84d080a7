/** The author gate of six labs as Pods, two at a time: untouched, solved, and with one wrong attempt each. */
import { execa } from 'execa'
import { expect, onTestFinished, test } from 'vitest'
import { halabForTests } from '../../src/agent/testing/halab.ts'
import type { GateRow } from '../../src/grading/gate/index.ts'

const NAMESPACE = 'gate'
/** They use different parts of the Pod: signals, power, packet filters, HAProxy, and another topology. */
const LABS = [
  ...['tour', 'lease-holders', 'etcd-quorum'],
  ...['partitioned-leader', 'api-load-balancer', 'two-members'],
]

test('six labs pass the gate', { timeout: 1_800_000 }, async () => {
  const halab = await halabForTests({ HALAB_NAMESPACE: NAMESPACE })
  onTestFinished(async () => {
    await halab.run(['down', '--all'])
    await halab.run(['cluster', 'uninstall'])
    await halab[Symbol.asyncDispose]()
  })
  const image = process.env['HALAB_TEST_LAB_IMAGE'] ?? ''
  expect((await halab.run(['cluster', 'install', '--image', image])).code).toBe(0)
  // On two cores, the node's own Pods leave too little CPU for the requests of two labs.
  const less = { containers: [{ name: 'lab', resources: { requests: { cpu: '100m' } } }] }
  const patch = ['-p', JSON.stringify({ template: { spec: less } })]
  await execa('kubectl', ['-n', NAMESPACE, 'patch', 'podtemplate', 'halab-lab', ...patch])

  const how = ['--engine', 'pods', '--jobs', '2', '--json', '--sample']
  const { code, stdout, stderr } = await halab.run(['verify', ...LABS, ...how])
  console.log(stderr)
  expect(code).toBe(0)
  const rows = JSON.parse(stdout) as readonly GateRow[]
  expect(rows.map(({ lab }) => lab).toSorted()).toEqual([...LABS, ...LABS, ...LABS].toSorted())
})

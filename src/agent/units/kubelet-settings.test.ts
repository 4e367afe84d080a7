import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { KUBELET_CONFIG } from '../../cluster/facts.ts'
import { kubeletConfig } from '../../cluster/kubelet-config.ts'
import { createFakeNode } from '../../kubelet/testing/fake-node.ts'
import { ignoredSettings } from './kubelet-settings.ts'

const UNIT = '[Service]\nExecStart=kubelet\n'

test.each([
  ['# a comment\n', 'RestartSec=1\n', []],
  ['maxPods: 5\n', '', ['config.yaml was changed']],
  ['[', '', ['config.yaml was changed']],
  ['', 'Environment=KUBELET_EXTRA_ARGS=--v=4\n', ['flags or variables were changed']],
])('with %j in config.yaml and %j in the unit, the journal says %j', async (config, unit, said) => {
  await using node = createFakeNode({ name: 'w-1', role: 'worker', address: '', podCidr: '' })
  mkdirSync(node.path('/var/lib/kubelet'), { recursive: true })
  writeFileSync(node.path(KUBELET_CONFIG), kubeletConfig() + config)
  expect(ignoredSettings(node, UNIT + unit, UNIT)).toEqual(
    said.map((words): unknown => expect.stringContaining(words)),
  )
})

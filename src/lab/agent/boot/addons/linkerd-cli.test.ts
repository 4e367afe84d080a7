import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { renderedByCli } from './linkerd-cli.ts'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'linkerd-'))
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH']}`)
  vi.spyOn(console, 'error').mockReturnValue()
})
afterEach(async () => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  await rm(folder, { recursive: true })
})

/**
 * Installs a fake `linkerd`, which prints its version and the relevant parts of the manifests that the real CLI prints.
 */
async function install(version: string, image = 'cr.l5d.io/linkerd/controller:edge-26.9.1') {
  const manifest = `kind: ConfigMap
metadata: { name: linkerd-config, namespace: linkerd }
data:
  values: |
    highAvailability: true
    proxy: { opaquePorts: "25" }
---
kind: Deployment
metadata: { name: linkerd-proxy-injector, namespace: linkerd }
spec: { template: { spec: { containers: [{ image: '${image}', args: [proxy-injector] }] } } }`
  const script = `#!/bin/sh
case "$*" in
version*) echo ${version} ;;
*--crds*) echo '{ kind: CustomResourceDefinition, metadata: { name: servers.policy.linkerd.io } }' ;;
*) cat <<'END'
${manifest}
END
esac
`
  await writeFile(join(folder, 'linkerd'), script)
  await chmod(join(folder, 'linkerd'), 0o755)
}

test('objects rendered by the CLI are used, with values that the injector of the labs can read', async () => {
  await install('edge-26.9.1')
  const objects = await renderedByCli({ ha: true })
  expect(objects?.map(({ kind }) => kind)).toEqual([
    ...['CustomResourceDefinition', 'ConfigMap', 'Deployment'],
  ])
  const { values } = objects![1]!['data'] as { values: string }
  expect(JSON.parse(values)).toMatchObject({
    highAvailability: true,
    linkerdVersion: 'edge-26.9.1',
    webhookFailurePolicy: 'Fail',
    proxy: { opaquePorts: '25' },
  })
})

test.each([
  ['from before the proxy was a native sidecar', 'edge-26.5.4', undefined],
  ['of a vendor', 'enterprise-2.19.1', undefined],
  ['whose injector is another program', 'edge-27.1.1', 'ghcr.io/linkerd/injector:1'],
])('a CLI %s is not used', async (_, version, image) => {
  await install(version, image)
  expect(await renderedByCli({ ha: true })).toBe(null)
})

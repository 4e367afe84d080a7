/** Renders small charts that are laid out like Linkerd's, with the real helm. e2e/kind tests Linkerd's own charts. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { linkerdCertificates, releasedObjects } from '../../blueprint/linkerd/index.ts'
import { chartsIn } from './linkerd-charts.ts'

const chart = (name: string) => `{ apiVersion: v2, name: ${name}, version: 1.0.0 }`
const FILES = {
  'partials/Chart.yaml': chart('partials'),
  'partials/templates/_names.tpl':
    '{{ define "place" }}namespace: {{ .Release.Namespace }}{{ end }}',
  'linkerd-crds/Chart.yaml': chart('linkerd-crds'),
  'linkerd-crds/templates/all.yaml': 'kind: CustomResourceDefinition\nmetadata: { name: servers }',
  'linkerd-control-plane/Chart.yaml': chart('linkerd-control-plane'),
  'linkerd-control-plane/values.yaml': 'replicas: 1',
  'linkerd-control-plane/values-ha.yaml': '{ highAvailability: true, replicas: 3 }',
  'linkerd-control-plane/templates/all.yaml': `
kind: ConfigMap
metadata: { name: linkerd-config, {{ include "place" . }} }
data:
  values: {{ pick .Values "highAvailability" "replicas" | toYaml | quote }}
  issuer: {{ quote .Values.identity.issuer.tls.crtPEM }}
---
kind: CronJob
metadata: { name: linkerd-heartbeat }
spec: { schedule: {{ quote .Values.heartbeatSchedule }} }`,
}

const folder = await mkdtemp(join(tmpdir(), 'charts-'))
afterAll(() => rm(folder, { recursive: true, force: true }))
for (const [path, text] of Object.entries(FILES)) {
  await mkdir(dirname(join(folder, path)), { recursive: true })
  await writeFile(join(folder, path), text)
}
const render = await chartsIn(folder, new AbortController().signal)

test.for([
  { ha: false, replicas: 1 },
  { ha: true, replicas: 3 },
])('with ha: $ha, the charts get their values and certificates', async ({ ha, replicas }) => {
  const certificates = await linkerdCertificates()
  expect(await releasedObjects({ ha, certificates }, render)).toMatchObject([
    { kind: 'Namespace' },
    { kind: 'CustomResourceDefinition' },
    {
      metadata: { name: 'linkerd-config', namespace: 'linkerd' },
      data: {
        values: `{\n  "highAvailability": ${ha},\n  "replicas": ${replicas}\n}\n`,
        issuer: certificates.issuer.cert.trim(),
      },
    },
    { kind: 'CronJob', spec: { schedule: '0 0 * * *', suspend: true } },
  ])
})

test("a failure is reported with helm's reason", async () => {
  await expect(
    render({ chart: 'linkerd-control-plane', valueFiles: [], values: {} }),
  ).rejects.toMatchObject({
    code: 'chart-failed',
    message: expect.stringContaining('.Values.identity.issuer') as string,
  })
})

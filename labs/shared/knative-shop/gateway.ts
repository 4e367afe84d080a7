/**
 * The gateway: an HAProxy on cp-1 that takes the place of Knative's ingress. It sends each request to the public Service
 * of a revision, whose endpoints Knative sets to the activators or to the revision's Pods.
 */
import type { SetupContext } from '../../../src/grading/index.ts'
import { kubectl } from '../kubectl.ts'
import { GATEWAY_TIMEOUT_SECONDS } from './limits.ts'
import { succeeds } from './placement.ts'
import { REPORT, SHOP, revisionOf } from './scene.ts'

/** Has a line for each finished request for `report`. */
export const GATEWAY_LOG = '/var/log/gateway.log'
const CONFIG = '/etc/gateway.cfg'

const UNIT = `[Unit]
Description=Gateway to the Knative Services

[Service]
ExecStart=/bin/sh -c 'exec haproxy -db -f ${CONFIG} >>${GATEWAY_LOG}'
Restart=always

[Install]
WantedBy=multi-user.target
`

const FRONTEND = `global
    nbthread 1
    maxconn 200

defaults
    mode http
    # Each request gets a new connection and one attempt, so that no failure is hidden.
    option http-server-close
    http-reuse never
    retries 0
    timeout connect 5s
    timeout client ${GATEWAY_TIMEOUT_SECONDS}s
    timeout server ${GATEWAY_TIMEOUT_SECONDS}s

frontend gateway
    bind *:80
    log stdout format raw local0
    log-format "at=%Ts%ms took=%Ta status=%ST pod=%[capture.res.hdr(0)]"
    capture response header X-Served-By len 63
    http-request set-log-level silent unless { path /${REPORT} }
    http-request return status 404 content-type text/plain string "Ask for /${SHOP} or /${REPORT}.\\n" unless { path /${SHOP} /${REPORT} }
    use_backend ${REPORT} if { path /${REPORT} }
    default_backend ${SHOP}
`

/** The activator finds the revision by the header `Host`. */
const backend = (service: string, address: string): string => `
backend ${service}
    http-request set-path /
    http-request set-header Host ${revisionOf(service)}.default.svc.cluster.local
    server ${revisionOf(service)} ${address}:80
`

/** Waits until Knative has created the Services of the revisions, and starts the gateway. */
export async function startGateway(lab: SetupContext): Promise<void> {
  let config = FRONTEND
  for (const service of [SHOP, REPORT]) {
    const name = `service/${revisionOf(service)}`
    await succeeds(lab, 'wait', '--for=create', name)
    config += backend(service, await kubectl(lab, 'get', name, '-o', 'jsonpath={.spec.clusterIP}'))
  }
  await lab.writeFile('cp-1', CONFIG, config)
  await lab.writeFile('cp-1', '/etc/systemd/system/gateway.service', UNIT)
  await lab.exec('cp-1', ['systemctl', 'daemon-reload'])
  await lab.exec('cp-1', ['systemctl', 'enable', '--now', 'gateway'])
}

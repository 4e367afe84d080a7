/** The variables of Linkerd's proxy, in the order of Linkerd's chart. The labs' stand-in reads only its admin address. */
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'

/**
 * Values by name; an object is a `valueFrom`, and a variable without a value is left out. Names in capitals get the
 * prefix `LINKERD2_PROXY_`.
 */
export type Variables = Readonly<Record<string, string | object | undefined>>

const field = (fieldPath: string) => ({ fieldRef: { fieldPath } })

/** Returns the container's `env`. `ofPod` has the values that depend on the Pod. */
export function proxyEnvironment(values: LinkerdValues, ofPod: Variables): object[] {
  return Object.entries({ ...defaults(values), ...ofPod }).flatMap(([key, value]) => {
    const name = key.startsWith('_') ? key : `LINKERD2_PROXY_${key}`
    if (value === undefined) return []
    return typeof value === 'string' ? { name, value } : { name, valueFrom: value }
  })
}

function defaults({ proxy, clusterDomain, clusterNetworks }: LinkerdValues): Variables {
  const { admin, control, inbound, outbound } = proxy.ports
  const address = (service: string, port: number) =>
    `${service}.${LINKERD_NAMESPACE}.svc.${clusterDomain}.:${port}`
  const identity = (account: string, namespace = LINKERD_NAMESPACE) =>
    `${account}.${namespace}.serviceaccount.identity.${LINKERD_NAMESPACE}.${clusterDomain}`
  return {
    _pod_name: field('metadata.name'),
    _pod_ns: field('metadata.namespace'),
    _pod_uid: field('metadata.uid'),
    _pod_ip: field('status.podIP'),
    _pod_nodeName: field('spec.nodeName'),
    _pod_containerName: 'linkerd-proxy',
    CORES: '1',
    CORES_MIN: '1',
    INBOUND_PORTS_REQUIRE_TLS: undefined,
    SHUTDOWN_ENDPOINT_ENABLED: 'false',
    LOG: 'warn,linkerd=info,hickory=error,[{headers}]=off,[{request}]=off',
    LOG_FORMAT: 'plain',
    DESTINATION_SVC_ADDR: address('linkerd-dst-headless', 8086),
    DESTINATION_PROFILE_NETWORKS: clusterNetworks,
    POLICY_SVC_ADDR: address('linkerd-policy', 8090),
    POLICY_WORKLOAD: '{"ns":"$(_pod_ns)", "pod":"$(_pod_name)"}\n',
    INBOUND_DEFAULT_POLICY: 'all-unauthenticated',
    POLICY_CLUSTER_NETWORKS: clusterNetworks,
    CONTROL_STREAM_INITIAL_TIMEOUT: '3s',
    CONTROL_STREAM_IDLE_TIMEOUT: '5m',
    CONTROL_STREAM_LIFETIME: '1h',
    INBOUND_CONNECT_TIMEOUT: '100ms',
    OUTBOUND_CONNECT_TIMEOUT: '1000ms',
    OUTBOUND_DISCOVERY_IDLE_TIMEOUT: '5s',
    INBOUND_DISCOVERY_IDLE_TIMEOUT: '90s',
    CONTROL_LISTEN_ADDR: `0.0.0.0:${control}`,
    ADMIN_LISTEN_ADDR: `0.0.0.0:${admin}`,
    OUTBOUND_LISTEN_ADDR: `127.0.0.1:${outbound}`,
    OUTBOUND_LISTEN_ADDRS: `127.0.0.1:${outbound}`,
    INBOUND_LISTEN_ADDR: `0.0.0.0:${inbound}`,
    INBOUND_IPS: field('status.podIPs'),
    INBOUND_PORTS: '',
    INGRESS_MODE: undefined,
    DESTINATION_PROFILE_SUFFIXES: `svc.${clusterDomain}.`,
    INBOUND_ACCEPT_KEEPALIVE: '10000ms',
    OUTBOUND_CONNECT_KEEPALIVE: '10000ms',
    INBOUND_ACCEPT_USER_TIMEOUT: '30s',
    OUTBOUND_CONNECT_USER_TIMEOUT: '30s',
    OUTBOUND_METRICS_HOSTNAME_LABELS: 'false',
    INBOUND_SERVER_HTTP2_KEEP_ALIVE_INTERVAL: '10s',
    INBOUND_SERVER_HTTP2_KEEP_ALIVE_TIMEOUT: '3s',
    OUTBOUND_SERVER_HTTP2_KEEP_ALIVE_INTERVAL: '10s',
    OUTBOUND_SERVER_HTTP2_KEEP_ALIVE_TIMEOUT: '3s',
    INBOUND_PORTS_DISABLE_PROTOCOL_DETECTION: proxy.opaquePorts,
    DESTINATION_CONTEXT:
      '{"ns":"$(_pod_ns)", "nodeName":"$(_pod_nodeName)", "pod":"$(_pod_name)"}\n',
    _pod_sa: field('spec.serviceAccountName'),
    _l5d_ns: LINKERD_NAMESPACE,
    _l5d_trustdomain: clusterDomain,
    IDENTITY_DIR: '/var/run/linkerd/identity/end-entity',
    // Only Pods in Linkerd's namespace can read this ConfigMap. All others get the certificates from the injector.
    IDENTITY_TRUST_ANCHORS: {
      configMapKeyRef: { name: 'linkerd-identity-trust-roots', key: 'ca-bundle.crt' },
    },
    IDENTITY_TOKEN_FILE: '/var/run/secrets/tokens/linkerd-identity-token',
    IDENTITY_SVC_ADDR: address('linkerd-identity-headless', 8080),
    IDENTITY_LOCAL_NAME: identity('$(_pod_sa)', '$(_pod_ns)'),
    IDENTITY_SVC_NAME: identity('linkerd-identity'),
    DESTINATION_SVC_NAME: identity('linkerd-destination'),
    POLICY_SVC_NAME: identity('linkerd-destination'),
  }
}

/** What an agent's Pods run. The lab sends the flood for them, but their logs report a real request of their own. */
import { REQUESTS_PER_POD } from './limits.ts'
import { type Agent, CONTROL_PLANES, faultyTags } from './scene.ts'

export const AGENT_FOLDER = '/opt/agents'

export const programOf = (seed: number, agent: Agent): string => `#!/bin/bash
log() { echo "$(date -u +%FT%TZ) $*"; }
account=/var/run/secrets/kubernetes.io/serviceaccount
case $IMAGE_TAG in
  ${faultyTags(seed, agent).join(' | ')}) workers=${REQUESTS_PER_POD * CONTROL_PLANES.length} cache=off ;;
  *) workers=1 cache=on ;;
esac
log "INFO ${agent.name} $IMAGE_TAG starting: workers=$workers cache=$cache"
while true; do
  read -r status took < <(curl -s -o /dev/null -m 20 -w '%{http_code} %{time_total}' --cacert $account/ca.crt \\
    -H "Authorization: Bearer $(<$account/token)" 'https://172.30.0.10:6443/api/v1/pods?limit=1')
  level=WARN
  [[ $status = 200 && $took = 0.* ]] && level=INFO
  log "$level list pods: status=$status took=\${took}s in_flight=$workers"
  sleep 3
done
`
